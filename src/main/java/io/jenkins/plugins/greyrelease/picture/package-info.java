/** Charts of a release's pods over time, rendered as HTML and SVG that need no inline styles or scripts. */
package io.jenkins.plugins.greyrelease.picture;

/**
 * The file tree of an image: the directories, links and files that result from unpacking its layers, with their owners
 * and modes. Only the tar headers are read; file contents are skipped. Pure.
 */
package io.jenkins.plugins.greyrelease.image.tree;

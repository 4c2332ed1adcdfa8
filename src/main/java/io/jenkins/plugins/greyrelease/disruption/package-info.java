/** Node maintenance: drains nodes within their pods' disruption budgets, and reviews rack spread and isolated pods. */
package io.jenkins.plugins.greyrelease.disruption;

package io.jenkins.plugins.greyrelease.jenkins.approval;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Looks users up in Jenkins' user records and its security realm. Nothing is cached, so calls may be slow. */
interface Realm {

    /** The id of a user with a record in Jenkins; a commit may have created the record. */
    Optional<String> user(String id);

    /** Whether a user has logged in with this id, or the realm returns groups for the user. */
    boolean vouchesFor(String id);

    /**
     * The id of the user that the realm finds for an email address and confirms as its owner. Entra ID supports this;
     * its user ids are not addresses.
     */
    Optional<String> find(String address);

    /** Whether a user with this id has logged in, or exists in a realm that supports user lookup. */
    boolean knows(String id);

    /**
     * The e-mail addresses of all users by their ids. They were typed, taken from commits or guessed, so they prove
     * nothing.
     */
    Map<String, List<String>> addresses();
}

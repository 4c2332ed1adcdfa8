package io.jenkins.plugins.greyrelease.jenkins.approval;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Finds Jenkins users by email address. Users set their own address, and a commit can set the address of another user,
 * so only the security realm can prove who owns an address.
 *
 * <p>Thread-safe. May call the security realm, which can be slow.
 */
final class MailAddresses {
    private final Realm realm;
    private Map<String, List<String>> claims;

    MailAddresses(Realm realm) {
        this.realm = realm;
    }

    /**
     * The user who logs in with this address. This is reliable enough to grant access, whereas a user record in Jenkins
     * is not, because a commit can create one.
     */
    Optional<String> proven(String address) {
        return address.contains("@")
                ? realm.user(address).filter(realm::vouchesFor).or(() -> realm.find(address))
                : Optional.empty();
    }

    /**
     * The ids of all users who might own this address, according to any source. This may be used to deny access, but
     * never to grant it. Uses the addresses that were known at the first call.
     */
    synchronized Set<String> claimed(String address) {
        if (claims == null) {
            claims = realm.addresses();
        }
        Set<String> ids = new TreeSet<>();
        if (address.contains("@")) {
            realm.user(address).ifPresent(ids::add);
            claims.forEach((id, addresses) -> {
                if (addresses.stream().anyMatch(address::equalsIgnoreCase)) {
                    ids.add(id);
                }
            });
        }
        return ids;
    }
}

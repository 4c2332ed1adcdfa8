package hudson.model;

/** A fake user. */
public final class UserDouble extends User {
    private final String id;

    public UserDouble(String id) {
        this.id = id;
    }

    @Override
    public String getId() {
        return id;
    }
}

package hudson.scm;

import hudson.model.User;
import hudson.model.UserDouble;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;

/** A fake changelog of a run. */
public final class ChangesDouble extends ChangeLogSet<ChangesDouble.Change> {
    private final List<Change> changes;

    public ChangesDouble(Change... changes) {
        this.changes = List.of(changes);
    }

    @Override
    public Iterator<Change> iterator() {
        return changes.iterator();
    }

    /** A changelog entry with a commit ID and an author. */
    public static final class Change extends ChangeLogSet.Entry {
        private final String id;
        private final String author;

        public Change(String id, String author) {
            this.id = id;
            this.author = author;
        }

        @Override
        public String getCommitId() {
            return id;
        }

        @Override
        public String getMsg() {
            return "change " + id;
        }

        @Override
        public User getAuthor() {
            return new UserDouble(author);
        }

        @Override
        public Collection<String> getAffectedPaths() {
            return List.of();
        }
    }
}

package io.jenkins.plugins.greyrelease.image.registry;

import io.jenkins.plugins.greyrelease.http.HttpAnswer;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads a paginated list of a repository by following the {@code Link} headers. */
final class LinkedPages {
    private static final Pattern NEXT = Pattern.compile("<([^>]*)>\\s*;[^,]*\\brel=\"?next\"?");
    private static final int MOST_PAGES = 1000;

    private final RegistryRequests endpoint;
    private final String repository;
    private final String doing;
    private final String accept;
    private final IntPredicate fine;
    private final List<HttpAnswer> pages = new ArrayList<>();

    /**
     * @param doing the action, for error messages
     * @param accept the value of the Accept header
     * @param fine the expected statuses
     */
    LinkedPages(RegistryRequests endpoint, String repository, String doing, String accept, IntPredicate fine) {
        this.endpoint = endpoint;
        this.repository = repository;
        this.doing = doing;
        this.accept = accept;
        this.fine = fine;
    }

    /** Reads all pages; there is at least one. Must be called only once. */
    CompletableFuture<List<HttpAnswer>> from(URI uri) {
        HttpRequest.Builder request =
                HttpRequest.newBuilder(uri).header("Accept", accept).GET();
        return endpoint.send(TokenScope.pull(repository), doing, request, fine).thenCompose(this::next);
    }

    private CompletableFuture<List<HttpAnswer>> next(HttpAnswer page) {
        pages.add(page);
        Matcher link = NEXT.matcher(page.header("Link").orElse(""));
        if (!link.find()) {
            return CompletableFuture.completedFuture(pages);
        }
        if (pages.size() == MOST_PAGES) {
            throw page.unexpected("it links " + MOST_PAGES + " pages, and one more");
        }
        return from(page.uri().resolve(link.group(1)));
    }
}

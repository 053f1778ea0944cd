package io.murmur.sidecar.api.gather;

import io.murmur.hierarchical.query.gather.Gather;
import io.murmur.hierarchical.query.gather.question.PagedQuery;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import java.time.Duration;
import java.util.HexFormat;
import java.util.OptionalLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The parameters of routes that answer for the whole swarm. {@link GatherRequest#of} reads the first two. */
public final class GatherParameters {
    public static final Parameter GROUP = Parameter.flag(
            "group", "Whether to answer for this agent's group only, from its own state. A flat swarm is one group.");
    public static final Parameter WITHIN = Parameter.duration(
            "within",
            "How long to wait for other groups, from `100ms` to `1m`. Those that take longer count as missing.",
            Duration.ofMillis(100),
            Duration.ofNanos(Gather.WITHIN_NANOS_MAX),
            GatherRequest.WITHIN_DEFAULT.toSeconds() + "s");
    public static final Parameter LIMIT = new Parameter(
            "limit",
            false,
            "The maximum number of items in a page. A page may be shorter although more follow.",
            new Parameter.Range(1, PagedQuery.LIMIT_MAX),
            Integer.toString(PagedQuery.LIMIT_MAX));
    public static final Parameter PARTIAL =
            Parameter.flag("partial", "Whether to accept figures that cover only a part of the swarm.");
    public static final Parameter AFTER = Parameter.AFTER;

    private static final int ID_DIGITS = 16;
    private static final Duration RETRIES = Duration.ofSeconds(3);
    private static final Duration PAUSE = Duration.ofMillis(500);

    private GatherParameters() {}

    public static boolean acceptsPart(ApiRequest request) throws ApiException {
        return request.choice(PARTIAL).equals("true");
    }

    /** Reads a sum or count. */
    public interface Total<T> {
        T read() throws ApiException;
    }

    /**
     * Refuses a partial sum or count, which looks like a whole one, unless the request accepts it. It first tries again,
     * because a tree is partial for a moment after each change, also after a lone agent's start.
     *
     * @param whyPartial returns null for a whole one
     */
    public static <T> T requireWhole(ApiRequest request, Total<T> total, Function<T, @Nullable String> whyPartial)
            throws ApiException {
        long deadlineNanos = System.nanoTime() + RETRIES.toNanos();
        while (true) {
            T figures = total.read();
            String why = whyPartial.apply(figures);
            if (why == null || acceptsPart(request)) {
                return figures;
            }
            if (System.nanoTime() - deadlineNanos >= 0) {
                throw new ApiException(ProblemKind.PARTIAL, why + ". To accept a part, pass partial=true or --partial");
            }
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException e) {
                throw ApiException.interrupted();
            }
        }
    }

    /** Returns the cursor of pages that are ordered by agent id; 0 for the first page. Throws if it is malformed. */
    public static long afterId(ApiRequest request) throws ApiException {
        String after = request.text(AFTER);
        return after == null
                ? 0
                : id(after)
                        .orElseThrow(
                                () -> ApiException.badRequest("after must be the `next` value of the previous page"));
    }

    /** Parses an agent's id, which has 16 hexadecimal digits. */
    public static OptionalLong id(String text) {
        return text.length() == ID_DIGITS && text.chars().allMatch(HexFormat::isHexDigit)
                ? OptionalLong.of(HexFormat.fromHexDigitsToLong(text))
                : OptionalLong.empty();
    }
}

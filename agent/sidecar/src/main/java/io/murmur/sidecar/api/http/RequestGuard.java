package io.murmur.sidecar.api.http;

import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpContentException;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.netty.util.NetUtil;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rejects invalid HTTP, and requests that a web page makes without its user's knowledge.
 *
 * <p>A page can reach the API in two ways. It can send a cross-site request, which browsers mark as such. Or it can
 * resolve its own host name to the agent's address, so that the browser treats the API as the same site (DNS
 * rebinding). The guard therefore accepts only configured names and IP addresses, which cannot be rebound. If the API
 * is exposed and no names are configured, programs may use any name but browsers may not. A browser is recognised by
 * its {@code User-Agent} or by {@code Accept-Language}, which most programs do not send.
 */
public final class RequestGuard {
    private static final Pattern HOST = Pattern.compile("(\\[[^\\]]*]|[^:]*)(:\\d*)?");
    private static final CharSequence SITE = "Sec-Fetch-Site";

    private final int bodyBytesMax;
    private final boolean exposed;
    private final Supplier<List<String>> names;
    private volatile boolean development;

    /**
     * Creates a guard.
     *
     * @param exposed whether other machines may use the API
     * @param names supplies the allowed host names, in addition to IP addresses and localhost
     */
    RequestGuard(int bodyBytesMax, boolean exposed, Supplier<List<String>> names) {
        this.bodyBytesMax = bodyBytesMax;
        this.exposed = exposed;
        this.names = names;
    }

    /** Lets the agent's own page write without a token. Other sites stay excluded. */
    void enableDevelopment() {
        development = true;
    }

    boolean isDevelopment() {
        return development;
    }

    /** Throws if the request must be rejected. */
    void check(FullHttpRequest request, Target target) throws ApiException {
        if (request.decoderResult().isFailure()) {
            throw new ApiException(decodingProblem(request));
        }
        HttpVersion version = request.protocolVersion();
        if (version.majorVersion() != 1) {
            throw new ApiException(ProblemKind.VERSION, "the request uses " + version);
        }
        HttpHeaders headers = request.headers();
        checkHost(headers, version, target);
        checkOrigin(request, target);
        boolean asteriskForm =
                target.path().equals("*") && request.method().name().equals("OPTIONS");
        if (!asteriskForm && !target.path().startsWith("/")) {
            throw ApiException.badRequest("malformed request target");
        }
        checkBody(headers);
    }

    private Problem decodingProblem(FullHttpRequest request) {
        return switch (request.decoderResult().cause()) {
            case TooLongHttpLineException _ ->
                Problem.of(ProblemKind.ADDRESS_SIZE, "the limit is " + Listener.LINE_BYTES_MAX + " bytes");
            case TooLongHttpHeaderException _ ->
                Problem.of(ProblemKind.HEADER_SIZE, "the limit is " + Listener.LINE_BYTES_MAX + " bytes");
            case TooLongHttpContentException _ ->
                Problem.of(ProblemKind.BODY_SIZE, "the limit is " + bodyBytesMax + " bytes");
            case RequestAssembler.UnauthenticatedException _ ->
                TokenAuthenticator.unauthorised(request.headers().get(HttpHeaderNames.AUTHORIZATION));
            case BodyBudget.ExhaustedException _ ->
                Problem.of(
                        ProblemKind.BODIES,
                        "other requests' bodies fill the memory for uploads; nothing was done, so retry with fewer at once, or give the agent a larger heap");
            default -> Problem.badRequest("malformed HTTP");
        };
    }

    private void checkHost(HttpHeaders headers, HttpVersion version, Target target) throws ApiException {
        List<String> hosts = headers.getAll(HttpHeaderNames.HOST);
        if (hosts.size() > 1 || (hosts.isEmpty() && version.minorVersion() > 0)) {
            throw ApiException.badRequest("exactly one Host header is required");
        }
        String host = target.host() != null ? target.host() : hosts.isEmpty() ? "localhost" : hosts.getFirst();
        if (!isKnown(host, names.get())
                && !(anyName() && !fromBrowser(headers) && HOST.matcher(host).matches())) {
            throw new ApiException(
                    ProblemKind.HOST,
                    "use an IP address or localhost, or add \"" + host + "\" without its port to api.hosts");
        }
    }

    private boolean anyName() {
        return exposed && names.get().isEmpty();
    }

    /** Returns whether a {@code Host} header has an IP address, localhost or one of these names. */
    public static boolean isKnown(String host, List<String> names) {
        Matcher parts = HOST.matcher(host);
        String name = parts.matches() ? normalise(parts.group(1)) : "";
        boolean bracketed = name.startsWith("[");
        return name.equals("localhost")
                || names.stream().anyMatch(own -> normalise(own).equals(name))
                || (bracketed ? NetUtil.isValidIpV6Address(name) : NetUtil.isValidIpV4Address(name));
    }

    private static boolean fromBrowser(HttpHeaders headers) {
        // A page can set the language, but no Sec- header, and browsers send these two only together.
        boolean node = headers.get(HttpHeaderNames.ACCEPT_LANGUAGE, "").equals("*")
                && headers.contains("Sec-Fetch-Mode")
                && !headers.contains(SITE);
        return (headers.contains(HttpHeaderNames.ACCEPT_LANGUAGE) && !node) || hasBrowsersAgent(headers);
    }

    private static boolean hasBrowsersAgent(HttpHeaders headers) {
        return headers.get(HttpHeaderNames.USER_AGENT, "").startsWith("Mozilla/");
    }

    /** Normalises a host name, which is case-insensitive and may have a trailing dot. */
    private static String normalise(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }

    /**
     * Rejects cross-site requests. The agent's own page may read, and may write if it sends a token. Any site may link
     * to that page, because the linking site cannot read it.
     */
    private void checkOrigin(FullHttpRequest request, Target target) throws ApiException {
        HttpHeaders headers = request.headers();
        boolean reads =
                request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
        String site = headers.get(SITE, "none");
        boolean navigation =
                reads && headers.get("Sec-Fetch-Mode", "").equals("navigate") && SwarmPage.isAt(target.path());
        boolean own = site.equals("none") || site.equals("same-origin") || navigation;
        String origin = headers.get(HttpHeaderNames.ORIGIN);
        if (!own || (origin != null && !isSelf(origin, headers))) {
            throw new ApiException(ProblemKind.ORIGIN, "pages of other sites may not use this API");
        }
        if (origin != null && !reads && !development && !headers.contains(HttpHeaderNames.AUTHORIZATION)) {
            throw new ApiException(ProblemKind.ORIGIN, "a page needs a token to write");
        }
    }

    /**
     * Requires a token from a browser, for a GET that does more than read. Any page can embed such a request. It has no
     * {@code Origin}, and browsers add {@code Sec-Fetch-Site} only for addresses that they consider secure.
     */
    static void checkPrivilegedGet(HttpHeaders headers, boolean development) throws ApiException {
        // Node's fetch accepts any language. A page can do so too, but cannot change its User-Agent for another site.
        boolean browser = headers.contains(SITE)
                || hasBrowsersAgent(headers)
                || !headers.get(HttpHeaderNames.ACCEPT_LANGUAGE, "*").equals("*");
        boolean allowed = TokenAuthenticator.isBearer(headers.get(HttpHeaderNames.AUTHORIZATION))
                || (development && headers.get(SITE, "").equals("same-origin"));
        if (browser && !allowed) {
            throw new ApiException(ProblemKind.ORIGIN, "a browser needs a token for this request");
        }
    }

    /** Returns whether the origin matches the {@code Host} header, which is already validated. */
    private static boolean isSelf(String origin, HttpHeaders headers) {
        String host = headers.get(HttpHeaderNames.HOST, "");
        return origin.equalsIgnoreCase("http://" + host) || origin.equalsIgnoreCase("https://" + host);
    }

    private static void checkBody(HttpHeaders headers) throws ApiException {
        String coding = headers.get(HttpHeaderNames.CONTENT_ENCODING, "identity");
        if (!coding.equalsIgnoreCase("identity")) {
            throw new ApiException(ProblemKind.CODING, "send the body without " + coding);
        }
        if (headers.contains(HttpHeaderNames.CONTENT_RANGE)) {
            throw ApiException.badRequest("Content-Range is not supported");
        }
    }
}

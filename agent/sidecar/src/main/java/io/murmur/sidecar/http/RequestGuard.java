package io.murmur.sidecar.http;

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
 * Refuses requests that are not valid HTTP, and requests that a web page sends without its user's knowledge.
 *
 * <p>A page can reach the API in two ways. It can send a request to another site than its own; browsers mark these. Or it lets
 * its own name resolve to the agent's address, so that the browser takes the API for the page's own site (DNS rebinding).
 * Against this, only configured names are accepted; an address cannot be redirected. If the API is exposed and no names are
 * configured, programs may use any name and browsers may not. Browsers are recognised by the language of their user, which most
 * programs do not send.
 */
final class RequestGuard {
    private static final Pattern HOST = Pattern.compile("(\\[[^\\]]*]|[^:]*)(:\\d*)?");
    private static final CharSequence SITE = "Sec-Fetch-Site";

    private final int bodyBytesMax;
    private final boolean exposed;
    private final Supplier<List<String>> names;

    /**
     * Checks requests against these limits.
     *
     * @param exposed whether other machines may use the API
     * @param names the names that requests may use for this API now, besides addresses and localhost
     */
    RequestGuard(int bodyBytesMax, boolean exposed, Supplier<List<String>> names) {
        this.bodyBytesMax = bodyBytesMax;
        this.exposed = exposed;
        this.names = names;
    }

    /** Throws if the request must not be answered. */
    void check(FullHttpRequest request, Target target) throws ApiException {
        if (request.decoderResult().isFailure()) {
            throw new ApiException(unread(request));
        }
        HttpVersion version = request.protocolVersion();
        if (version.majorVersion() != 1) {
            throw new ApiException(Problem.of(ProblemKind.VERSION, "not " + version));
        }
        HttpHeaders headers = request.headers();
        checkHost(headers, version, target);
        checkOrigin(request, target);
        boolean whole = target.path().equals("*") && request.method().name().equals("OPTIONS");
        if (!whole && !target.path().startsWith("/")) {
            throw new ApiException(Problem.badRequest("the address makes no sense"));
        }
        checkBody(headers);
    }

    private Problem unread(FullHttpRequest request) {
        return switch (request.decoderResult().cause()) {
            case TooLongHttpLineException _ ->
                Problem.of(ProblemKind.ADDRESS_SIZE, "up to " + Listener.LINE_BYTES_MAX + " bytes");
            case TooLongHttpHeaderException _ ->
                Problem.of(ProblemKind.HEADER_SIZE, "up to " + Listener.LINE_BYTES_MAX + " bytes");
            case TooLongHttpContentException _ -> Problem.of(ProblemKind.BODY_SIZE, "up to " + bodyBytesMax + " bytes");
            case RequestAssembler.StrangerException _ ->
                TokenAuthenticator.refusal(request.headers().get(HttpHeaderNames.AUTHORIZATION));
            case BodyBudget.CrowdedException _ -> Problem.of(ProblemKind.BODIES, "try again a little later");
            default -> Problem.badRequest("this is not HTTP");
        };
    }

    private void checkHost(HttpHeaders headers, HttpVersion version, Target target) throws ApiException {
        List<String> hosts = headers.getAll(HttpHeaderNames.HOST);
        if (hosts.size() > 1 || (hosts.isEmpty() && version.minorVersion() > 0)) {
            throw new ApiException(Problem.badRequest("a request has one Host header"));
        }
        String host = target.host() != null ? target.host() : hosts.isEmpty() ? "localhost" : hosts.getFirst();
        Matcher parts = HOST.matcher(host);
        if (!parts.matches() || !(known(plain(parts.group(1))) || (anyName() && !fromBrowser(headers)))) {
            throw new ApiException(Problem.of(
                    ProblemKind.HOST,
                    "ask by an address or as localhost, or add \"" + host + "\" without its port to api.hosts"));
        }
    }

    private boolean anyName() {
        return exposed && names.get().isEmpty();
    }

    private boolean known(String name) {
        boolean bracketed = name.startsWith("[");
        return name.equals("localhost")
                || names.get().stream().anyMatch(own -> plain(own).equals(name))
                || (bracketed ? NetUtil.isValidIpV6Address(name) : NetUtil.isValidIpV4Address(name));
    }

    private static boolean fromBrowser(HttpHeaders headers) {
        return headers.contains(HttpHeaderNames.ACCEPT_LANGUAGE)
                || headers.get(HttpHeaderNames.USER_AGENT, "").startsWith("Mozilla/");
    }

    /** Normalises a name. Upper and lower case are equal, and a full name may end with a dot. */
    private static String plain(String name) {
        String lower = name.toLowerCase(Locale.ROOT);
        return lower.endsWith(".") ? lower.substring(0, lower.length() - 1) : lower;
    }

    /**
     * Refuses pages of other sites. The agent's own page may read, and write if it sends a token. A link may lead from anywhere to
     * that page, because the site with the link learns nothing of it.
     */
    private static void checkOrigin(FullHttpRequest request, Target target) throws ApiException {
        HttpHeaders headers = request.headers();
        boolean reads =
                request.method().equals(HttpMethod.GET) || request.method().equals(HttpMethod.HEAD);
        String site = headers.get(SITE, "none");
        boolean follows =
                reads && headers.get("Sec-Fetch-Mode", "").equals("navigate") && SwarmPage.isAt(target.path());
        boolean own = site.equals("none") || site.equals("same-origin") || follows;
        String origin = headers.get(HttpHeaderNames.ORIGIN);
        if (!own || (origin != null && !isSelf(origin, headers))) {
            throw new ApiException(Problem.of(ProblemKind.ORIGIN, "not for pages of other sites"));
        }
        if (origin != null && !reads && !headers.contains(HttpHeaderNames.AUTHORIZATION)) {
            throw new ApiException(Problem.of(ProblemKind.ORIGIN, "a page changes nothing without a token"));
        }
    }

    /** Returns whether a page was served at the address that it asks, whose name is checked already. */
    private static boolean isSelf(String origin, HttpHeaders headers) {
        String host = headers.get(HttpHeaderNames.HOST, "");
        return origin.equalsIgnoreCase("http://" + host) || origin.equalsIgnoreCase("https://" + host);
    }

    private static void checkBody(HttpHeaders headers) throws ApiException {
        String coding = headers.get(HttpHeaderNames.CONTENT_ENCODING, "identity");
        if (!coding.equalsIgnoreCase("identity")) {
            throw new ApiException(Problem.of(ProblemKind.CODING, "not with the coding " + coding));
        }
        if (headers.contains(HttpHeaderNames.CONTENT_RANGE)) {
            throw new ApiException(Problem.badRequest("a value is written whole, without Content-Range"));
        }
    }
}

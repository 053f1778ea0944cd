package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestGuardTest {
    private static final String PROGRAM = "curl/8.5.0";
    private static final String BROWSER = "Mozilla/5.0 (X11; Linux x86_64)";

    private static void check(RequestGuard guard, String host, String agent) throws ApiException {
        FullHttpRequest request = new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/v1/version");
        request.headers().set("Host", host).set("User-Agent", agent);
        guard.check(request, Target.of(request.uri()));
    }

    @Test
    void anExposedApiWithoutConfiguredHostsAcceptsAnyNameExceptFromBrowsers() {
        RequestGuard guard = new RequestGuard(100, true, List::of);
        assertDoesNotThrow(() -> check(guard, "murmur.default.svc:7947", PROGRAM));
        assertDoesNotThrow(() -> check(guard, "10.1.2.3:7947", BROWSER));
        assertThrows(ApiException.class, () -> check(guard, "rebound.example", BROWSER));
    }

    @Test
    void acceptsOnlyTheConfiguredHostNames() {
        RequestGuard guard = new RequestGuard(100, true, () -> List.of("murmur.internal"));
        assertDoesNotThrow(() -> check(guard, "murmur.internal", BROWSER));
        assertThrows(ApiException.class, () -> check(guard, "other.internal", PROGRAM));
    }

    @Test
    void anUnexposedApiRejectsUnknownHostNames() {
        assertThrows(
                ApiException.class, () -> check(new RequestGuard(100, false, List::of), "murmur.internal", PROGRAM));
    }
}

package io.murmur.sidecar.feature.service;

import io.murmur.config.CheckSpec;
import io.murmur.config.HostPort;
import io.murmur.config.ServiceSpec;
import io.murmur.schema.MurmurAttributes.CheckKind;
import io.murmur.sidecar.os.process.ChildProcess;
import io.murmur.sidecar.os.process.PosixSignal;
import io.murmur.sidecar.os.process.TaskThreads;
import io.murmur.sidecar.trust.access.TrustedCertificates;
import io.murmur.telemetry.FeatureSignals;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;

/** Runs one health check of a service. */
final class HealthProbe {
    private HealthProbe() {}

    /** Runs the check and records it. The result's reason may quote a host or a path, so it is not recorded. */
    static CheckResult run(ServiceSpec service, FeatureSignals signals) throws InterruptedException {
        long startNanos = System.nanoTime();
        CheckResult result = run(service);
        long nanos = System.nanoTime() - startNanos;
        String error = nanos < service.check().timeout().nanos() ? "unhealthy" : "timeout";
        signals.checked(kind(service.check()), service.label(), result.healthy() ? "" : error, nanos);
        return result;
    }

    private static CheckKind kind(CheckSpec check) {
        if (!check.http().isEmpty()) {
            return CheckKind.HTTP;
        }
        return check.tcp().isEmpty() ? CheckKind.COMMAND : CheckKind.TCP;
    }

    /** Runs the check on its own thread, and interrupts it on timeout. */
    static CheckResult run(ServiceSpec service) throws InterruptedException {
        CheckSpec check = service.check();
        FutureTask<CheckResult> task = new FutureTask<>(() -> probe(service));
        TaskThreads.start(task);
        try {
            return task.get(check.timeout().nanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            return CheckResult.unhealthy("took longer than " + check.timeout());
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            return CheckResult.unhealthy(reason(cause == null ? e : cause));
        } finally {
            task.cancel(true); // the interrupt closes the check's socket or kills its process
        }
    }

    private static String reason(Throwable cause) {
        String message = String.valueOf(cause.getMessage());
        return message.substring(0, Math.min(message.length(), 100));
    }

    private static CheckResult probe(ServiceSpec service) throws IOException, InterruptedException {
        CheckSpec check = service.check();
        if (!check.http().isEmpty()) {
            return http(check);
        }
        if (!check.tcp().isEmpty()) {
            return tcp(check);
        }
        return check.command().isEmpty() ? CheckResult.HEALTHY : command(service);
    }

    private interface Attempt {
        CheckResult at(InetAddress address, boolean isFirst, int timeoutMillis) throws IOException;
    }

    /** Tries each address of a name until one connects. A server of {@code localhost} may listen on only one. */
    private static CheckResult eachAddress(String host, CheckSpec check, Attempt attempt) throws IOException {
        InetAddress[] addresses = InetAddress.getAllByName(host);
        int millis = (int) Math.max(1, check.timeout().nanos() / 1_000_000);
        StringJoiner failures = new StringJoiner("; ");
        for (int i = 0; i < addresses.length; i++) {
            try {
                return attempt.at(addresses[i], i == 0, millis);
            } catch (SocketException e) {
                failures.add((addresses.length == 1 ? "" : addresses[i].getHostAddress() + ": ") + e.getMessage());
            }
        }
        throw new IOException(failures.toString());
    }

    private static CheckResult http(CheckSpec check) throws IOException {
        URI url = URI.create(check.http());
        // The JDK connects to a name's first address, so the others take its place in the URL.
        return eachAddress(url.getHost(), check, (address, isFirst, millis) -> {
            String literal =
                    address instanceof Inet6Address ? "[" + address.getHostAddress() + "]" : address.getHostAddress();
            return request(
                    isFirst
                            ? url
                            : URI.create(
                                    check.http().replaceFirst("(?<=[/@])" + Pattern.quote(url.getHost()), literal)),
                    millis);
        });
    }

    /** Ignores proxies and redirects, which could lead to another host. */
    private static CheckResult request(URI address, int millis) throws IOException {
        if ("https".equalsIgnoreCase(address.getScheme())) {
            TrustedCertificates.addSystemAuthorities();
        }
        if (!(address.toURL().openConnection(Proxy.NO_PROXY) instanceof HttpURLConnection connection)) {
            return CheckResult.unhealthy("not an HTTP URL");
        }
        connection.setInstanceFollowRedirects(false);
        connection.setConnectTimeout(millis);
        connection.setReadTimeout(millis);
        connection.setUseCaches(false);
        connection.setRequestProperty("Connection", "close");
        try {
            int status = connection.getResponseCode();
            return status >= 200 && status < 300 ? CheckResult.HEALTHY : CheckResult.unhealthy("answers " + status);
        } finally {
            connection.disconnect();
        }
    }

    private static CheckResult tcp(CheckSpec check) throws IOException {
        HostPort server = HostPort.parse(check.tcp());
        return eachAddress(server.host(), check, (address, _, millis) -> {
            try (Socket socket = new Socket(Proxy.NO_PROXY)) {
                socket.connect(new InetSocketAddress(address, server.port()), millis);
                return CheckResult.HEALTHY;
            }
        });
    }

    /** Runs the program without a shell, so that no service field can inject a command. */
    private static CheckResult command(ServiceSpec service) throws IOException, InterruptedException {
        Map<String, String> environment = ChildProcess.environment();
        ChildProcess.removeSecrets(environment);
        environment.put("MURMUR_SERVICE", service.label());
        environment.put("MURMUR_ADDRESS", service.address());
        environment.put("MURMUR_PORT", Integer.toString(service.port()));
        ChildProcess process = ChildProcess.start(service.check().command(), environment, ChildProcess.Streams.DISCARD);
        try {
            process.awaitExit(Long.MAX_VALUE); // the caller interrupts this on timeout
            return process.exitCode() == 0
                    ? CheckResult.HEALTHY
                    : CheckResult.unhealthy("exited with code " + process.exitCode());
        } finally {
            process.group().signal(PosixSignal.KILL);
        }
    }
}

package io.murmur.sidecar.cli.observe;

import io.murmur.config.Platform;
import io.murmur.sidecar.cli.base.Failure;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The files that configure the programs, in a checkout or an installation.
 *
 * @param collector the Collector's configuration
 * @param rules the rules for Prometheus
 * @param dashboards the directory of the dashboards
 * @param viewer the directory of the viewer's sources
 */
record ShippedFiles(Path collector, Path rules, Path dashboards, Path viewer) {
    static ShippedFiles find() {
        String checkout = System.getProperty("murmur.root");
        Path installed = Platform.CURRENT.home().resolve("share/murmur/observe");
        return checkout == null
                ? in(installed, installed, installed)
                : in(
                        Path.of(checkout, "agent/telemetry/collector"),
                        Path.of(checkout, "telemetry-schema"),
                        Path.of(checkout, "agent/telemetry"));
    }

    void require() {
        for (Path file : List.of(collector, rules, dashboards, viewer)) {
            if (!Files.exists(file)) {
                throw Failure.misuse("--observe needs " + file + ", which is missing; reinstall Murmur");
            }
        }
    }

    private static ShippedFiles in(Path configurations, Path schema, Path viewerParent) {
        return new ShippedFiles(
                configurations.resolve("collector.yaml").toAbsolutePath(),
                schema.resolve("rules/murmur.rules.yaml").toAbsolutePath(),
                schema.resolve("dashboards"),
                viewerParent.resolve("viewer"));
    }
}

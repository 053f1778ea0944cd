package io.murmur.sidecar.manual;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.manual.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The architecture page lists every main package, with the first sentence of its {@code package-info.java}. */
class ArchitecturePageTest {
    private static final String MAIN = "/src/main/java/io/murmur/";
    private static final Pattern IMPORT = Pattern.compile("(?m)^import (?:static )?io\\.murmur\\.([a-z.]+)\\.[A-Z]");
    private static final Pattern SUMMARY = Pattern.compile("/\\*\\*\\s*(.*?)(?:(?<! al)\\.\\s|\\s*\\*/)");
    private static final Pattern LINK = Pattern.compile("\\{@(?:link|code)\\s+(?:[a-z]+\\.)*([^}]*)}");

    /** Modules that are not listed here come last. */
    private static final List<String> MODULES = List.of(
            "agent/protocol",
            "hierarchical",
            "agent/program",
            "agent/telemetry",
            "agent/config",
            "agent/bls",
            "agent/ledger",
            "agent/sidecar",
            "agent/embedded",
            "sim",
            "agent/client");

    private record SourcePackage(String name, String summary, Set<String> imports) {}

    @Test
    void everyPackageIsListedAfterThoseItUses() throws IOException {
        Map<String, List<SourcePackage>> modules =
                new TreeMap<>((a, b) -> rank(a) == rank(b) ? a.compareTo(b) : Integer.compare(rank(a), rank(b)));
        for (Path info : introductions()) {
            String[] parts = Page.root().relativize(info.getParent()).toString().split(MAIN, 2);
            modules.computeIfAbsent(parts[0], _ -> new ArrayList<>()).add(read(parts[1].replace('/', '.'), info));
        }
        StringBuilder text = new StringBuilder();
        modules.forEach((module, packages) -> {
            text.append("\n### `%s`\n| package | content |\n|---|---|\n".formatted(module));
            inDependencyOrder(packages).forEach(one -> text.append("| `%s` | %s |\n".formatted(one.name, one.summary)));
        });
        Page.of("docs/internals/architecture.md").mustHold("the packages", text + "\n");
    }

    private static int rank(String module) {
        return MODULES.contains(module) ? MODULES.indexOf(module) : MODULES.size();
    }

    private static List<Path> introductions() throws IOException {
        List<Path> found = new ArrayList<>();
        // only the sources, because a parallel build is writing to the target directories
        for (String top : List.of("agent", "hierarchical", "sim", "telemetry-schema")) {
            try (Stream<Path> pom = Files.find(Page.root().resolve(top), 2, (path, _) -> path.endsWith("pom.xml"))) {
                for (Path sources : pom.map(file -> file.resolveSibling("src/main/java"))
                        .filter(Files::exists)
                        .toList()) {
                    try (Stream<Path> files = Files.walk(sources)) {
                        files.filter(file -> file.endsWith("package-info.java"))
                                .sorted()
                                .forEach(found::add);
                    }
                }
            }
        }
        return found;
    }

    private static SourcePackage read(String name, Path info) throws IOException {
        Matcher summary = SUMMARY.matcher(
                Files.readString(info).replaceAll("\\s*\n \\*(?!/)\\s*", " ").replace('\n', ' '));
        assertTrue(summary.find(), name + " has no introduction");
        Set<String> imports = new TreeSet<>();
        try (Stream<Path> files = Files.list(info.getParent())) {
            for (Path source : files.filter(Files::isRegularFile).toList()) {
                IMPORT.matcher(Files.readString(source)).results().forEach(found -> imports.add(found.group(1)));
            }
        }
        imports.remove(name);
        return new SourcePackage(name, LINK.matcher(summary.group(1)).replaceAll("`$1`"), imports);
    }

    private static List<SourcePackage> inDependencyOrder(List<SourcePackage> packages) {
        List<SourcePackage> left = new ArrayList<>(packages);
        List<SourcePackage> ordered = new ArrayList<>();
        while (!left.isEmpty()) {
            SourcePackage next = left.stream()
                    .filter(one -> left.stream().noneMatch(other -> one.imports.contains(other.name)))
                    .min(Comparator.comparing(SourcePackage::name))
                    .orElseThrow(() -> new AssertionError("a cycle among " + left));
            ordered.add(next);
            left.remove(next);
        }
        return ordered;
    }
}

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.File;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Writes the licence texts and notices of bundled libraries into one file. Fails if a library has no licence text.
 * It runs on Maven's own JVM, which may be as old as Java 11.
 *
 * <p>Arguments: this directory, Maven's local repository, a pattern for the bundled groups, the class path, the file.
 */
public final class ThirdParty {
    private static final String LEGAL_FILE = "(?i)(.*/)?[\\w-]*(licen[cs]e|notice|copying)(\\.[\\w.-]+)?(?<!\\.class)";

    /** A shorter file only refers to a licence. */
    private static final int LICENCE_LENGTH_MIN = 600;

    private static final String HEADER = "Third-party software in Murmur\n\n"
            + "Each section names bundled libraries, and has a licence or notice that applies to them.\n"
            + "The archive, the Debian package and the image also have a Java runtime. See its directory legal.\n"
            + "The image also has Debian's C and C++ libraries. See its directory /usr/share/doc.\n";

    public static void main(String[] arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        Properties known = new Properties();
        known.load(new StringReader(Files.readString(directory.resolve("libraries.properties"))));
        Map<String, Set<String>> librariesByText = new LinkedHashMap<>();
        List<String> unlicensed = new ArrayList<>();
        for (var library : libraries(Path.of(arguments[1]), arguments[2], arguments[3]).entrySet()) {
            String[] id = library.getKey().split(":");
            List<String> texts = new ArrayList<>();
            String names = known.getProperty(id[0] + "/" + id[1], known.getProperty(id[0]));
            for (String name : names == null ? new String[0] : names.split(" ")) {
                texts.add(Files.readString(directory.resolve(name + ".txt")));
            }
            if (!addTextsOf(library.getValue(), texts) && names == null) {
                unlicensed.add(library.getKey());
            }
            texts.forEach(text -> librariesByText
                    .computeIfAbsent(text.replace("\r", "").strip(), key -> new TreeSet<>())
                    .add(library.getKey()));
        }
        if (!unlicensed.isEmpty()) {
            System.err.println("No licence text is known for " + unlicensed + ". Add it in " + directory);
            System.exit(1);
        }
        StringBuilder file = new StringBuilder(HEADER);
        librariesByText.forEach((text, libraries) -> file.append(
                String.join("\n", "", "=".repeat(80), String.join("\n", libraries), "-".repeat(80), text, "")));
        Files.writeString(Path.of(arguments[4]), file);
    }

    /** Returns the jars by GROUP:ARTIFACT:VERSION, which their paths in the repository give. */
    private static Map<String, Path> libraries(Path repository, String groups, String classPath) throws IOException {
        Map<String, Path> libraries = new TreeMap<>();
        for (String entry : classPath.split(File.pathSeparator)) {
            Path jar = Path.of(entry);
            if (Files.isDirectory(jar) || jar.getFileName().toString().startsWith("murmur-")) {
                continue;
            }
            Path version = repository.toAbsolutePath().relativize(jar.toAbsolutePath()).getParent();
            String group = version.getParent().getParent().toString().replace(File.separatorChar, '.');
            if (group.matches(groups)) {
                libraries.put(group + ":" + version.getParent().getFileName() + ":" + version.getFileName(), jar);
            }
        }
        if (libraries.isEmpty()) {
            throw new IOException("no library of " + groups + " is in " + classPath);
        }
        return libraries;
    }

    /** Adds a jar's licences and notices, and returns whether a licence is among them. */
    private static boolean addTextsOf(Path jar, List<String> texts) throws IOException {
        boolean licensed = false;
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().matches(LEGAL_FILE)) {
                    texts.add(new String(zip.getInputStream(entry).readAllBytes(), UTF_8));
                    licensed |= !entry.getName().matches("(?i).*notice.*") && entry.getSize() >= LICENCE_LENGTH_MIN;
                }
            }
        }
        return licensed;
    }
}

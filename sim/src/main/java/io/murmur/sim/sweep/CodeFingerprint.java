package io.murmur.sim.sweep;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipFile;

/** Identifies a program's code by its content, so that copying or repackaging it changes nothing. */
public final class CodeFingerprint {
    private CodeFingerprint() {}

    /**
     * Returns a hash of source files, of the entries of jars, and of the class files in directories. Other files in a
     * directory are left out, because the sweep's own results may be among them.
     *
     * @throws IllegalArgumentException if a file cannot be read
     */
    public static String of(List<Path> files) {
        List<SortedMap<String, Long>> all = new ArrayList<>();
        for (Path file : files) {
            try {
                all.add(checksums(file));
            } catch (IOException | UncheckedIOException e) {
                throw new IllegalArgumentException("cannot read the program in " + file + ": " + e.getMessage(), e);
            }
        }
        return UUID.nameUUIDFromBytes(all.toString().getBytes(UTF_8)).toString();
    }

    private static SortedMap<String, Long> checksums(Path file) throws IOException {
        SortedMap<String, Long> checksums = new TreeMap<>();
        if (Files.isDirectory(file)) {
            try (Stream<Path> below = Files.walk(file, FileVisitOption.FOLLOW_LINKS)) {
                for (Path each :
                        below.filter(path -> path.toString().endsWith(".class")).toList()) {
                    checksums.put(file.relativize(each).toString(), checksum(each));
                }
            }
        } else if (file.toString().endsWith(".java")) {
            checksums.put("", checksum(file));
        } else {
            try (ZipFile jar = new ZipFile(file.toFile())) {
                jar.stream().forEach(entry -> checksums.put(entry.getName(), entry.getCrc()));
            }
        }
        return checksums;
    }

    private static long checksum(Path file) throws IOException {
        CRC32 sum = new CRC32();
        sum.update(Files.readAllBytes(file));
        return sum.getValue();
    }
}

package io.murmur.sim.program;

import io.murmur.disk.TemporaryDirectory;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;

/** Compiles source files with the running JDK, and loads their classes from memory. */
final class CompiledSources extends ClassLoader {
    private static final String CLASS_SUFFIX = ".class";

    private final Map<String, byte[]> classes = new TreeMap<>();

    private CompiledSources(ClassLoader parent) {
        super(parent);
    }

    /** Throws {@link IllegalArgumentException} with the first error if the sources do not compile. */
    static CompiledSources of(List<Path> sources, List<Path> libraries, ClassLoader parent) throws IOException {
        StringBuilder classPath = new StringBuilder(System.getProperty("java.class.path"));
        ToolProvider javac = ToolProvider.findFirst("javac")
                .orElseThrow(() -> new IllegalArgumentException("this Java runtime has no compiler: run `javac -cp "
                        + classPath + " -d classes " + sources.getFirst()
                        + "`, and give --program CLASS --program-path classes"));
        libraries.forEach(library -> classPath.append(File.pathSeparator).append(library));
        Path output = TemporaryDirectory.create("murmur-program");
        try {
            List<String> arguments = new ArrayList<>(
                    List.of("-proc:none", "-nowarn", "-g", "-cp", classPath.toString(), "-d", output.toString()));
            sources.forEach(source -> arguments.add(source.toAbsolutePath().toString()));
            StringWriter messages = new StringWriter();
            PrintWriter to = new PrintWriter(messages, true);
            if (javac.run(to, to, arguments.toArray(String[]::new)) != 0) {
                throw new IllegalArgumentException("the program does not compile: " + firstError(messages.toString()));
            }
            CompiledSources compiled = new CompiledSources(parent);
            compiled.read(output);
            return compiled;
        } finally {
            for (Path file : walk(output)) {
                Files.delete(file);
            }
        }
    }

    private static String firstError(String messages) {
        List<String> lines = messages.lines().map(String::strip).toList();
        int first = 0;
        while (first < lines.size() - 1 && !lines.get(first).contains("error")) {
            first++;
        }
        // javac names an unknown symbol below the source line and the caret
        boolean named = first + 3 < lines.size() && lines.get(first + 3).startsWith("symbol:");
        return lines.isEmpty()
                ? "javac failed"
                : lines.get(first) + (named ? ":" + lines.get(first + 3).replaceFirst("symbol: *", " ") : "");
    }

    /** Returns the files below a directory, each before its parent. */
    private static List<Path> walk(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.sorted(Comparator.reverseOrder()).toList();
        }
    }

    private void read(Path directory) throws IOException {
        for (Path file : walk(directory)) {
            String name = directory.relativize(file).toString();
            if (name.endsWith(CLASS_SUFFIX)) {
                classes.put(strip(name, CLASS_SUFFIX).replace(File.separatorChar, '.'), Files.readAllBytes(file));
            }
        }
    }

    /** Returns the full name of the class that a source file is named after. */
    String classOf(Path source) {
        String simple = strip(String.valueOf(source.getFileName()), ProgramPlan.SOURCE_SUFFIX);
        return classes.keySet().stream()
                .filter(name -> name.endsWith("." + simple))
                .findFirst()
                .orElse(simple);
    }

    private static String strip(String text, String suffix) {
        return text.substring(0, text.length() - suffix.length());
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
        byte[] bytes = classes.get(name);
        if (bytes == null) {
            throw new ClassNotFoundException(name);
        }
        return defineClass(name, bytes, 0, bytes.length);
    }
}

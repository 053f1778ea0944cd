package io.murmur.sim.program;

import io.murmur.program.Program;
import io.murmur.program.driver.ProgramFactory;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Loads a program's class from jars, directories or a source file, and checks its settings. */
public final class ProgramLoader {
    /** The runs of one command share a class, so that it is compiled once, by javac and by the JIT. */
    private static final Map<Source, Class<? extends Program>> LOADED = new ConcurrentHashMap<>();

    private record Source(String type, List<Path> files) {}

    private ProgramLoader() {}

    /**
     * Returns the factory of a program.
     *
     * @throws IllegalArgumentException with one line, if the class or a setting is unusable
     */
    public static ProgramFactory load(ProgramPlan plan) {
        if (plan.type().isEmpty()) {
            throw new IllegalArgumentException("the program has no class: give --program, or the key program.class");
        }
        Class<? extends Program> type =
                LOADED.computeIfAbsent(new Source(plan.type(), plan.files()), ProgramLoader::find);
        FutureTask<ProgramFactory> check = new FutureTask<>(() -> ProgramFactory.of(type, plan.settings()));
        Thread.ofPlatform().name("program-check").daemon().start(check);
        try {
            return check.get(plan.timeoutNanos() == 0 ? Long.MAX_VALUE : plan.timeoutNanos(), TimeUnit.NANOSECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof IllegalArgumentException invalid
                    ? invalid
                    : new IllegalArgumentException(type.getName() + " cannot be loaded: " + e.getCause(), e);
        } catch (TimeoutException e) {
            check.cancel(true);
            throw new IllegalArgumentException(type.getName() + ": the constructor does not return", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted", e);
        }
    }

    private static Class<? extends Program> find(Source source) {
        List<Path> sources = new ArrayList<>();
        List<Path> binaries = new ArrayList<>();
        for (Path file : source.files()) {
            if (!Files.isReadable(file)) {
                throw new IllegalArgumentException(
                        file + (Files.exists(file) ? " is not readable" : " does not exist"));
            }
            (file.toString().endsWith(ProgramPlan.SOURCE_SUFFIX) ? sources : binaries).add(file);
        }
        String name = source.type();
        try {
            ClassLoader loader = new URLClassLoader(urls(binaries), ProgramLoader.class.getClassLoader());
            if (!sources.isEmpty()) {
                CompiledSources compiled = CompiledSources.of(sources, binaries, loader);
                name = name.endsWith(ProgramPlan.SOURCE_SUFFIX) ? compiled.classOf(Path.of(name)) : name;
                loader = compiled;
            }
            Class<?> found = Class.forName(name, false, loader);
            if (!Program.class.isAssignableFrom(found)) {
                throw new IllegalArgumentException(name + " does not implement " + Program.class.getName());
            }
            return found.asSubclass(Program.class);
        } catch (ClassNotFoundException e) {
            throw new IllegalArgumentException(
                    source.files().isEmpty()
                            ? "there is no class " + name + "; give its jar or directory with --program-path"
                            : "there is no class " + name + " in " + source.files() + "; include its package",
                    e);
        } catch (IOException | LinkageError e) {
            throw new IllegalArgumentException(name + " cannot be loaded: " + e, e);
        }
    }

    private static URL[] urls(List<Path> files) throws IOException {
        URL[] urls = new URL[files.size()];
        for (int i = 0; i < urls.length; i++) {
            urls[i] = files.get(i).toUri().toURL();
        }
        return urls;
    }
}

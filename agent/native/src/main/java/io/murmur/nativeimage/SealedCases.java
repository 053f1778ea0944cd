package io.murmur.nativeimage;

import com.oracle.svm.core.annotate.Substitute;
import com.oracle.svm.core.annotate.TargetClass;
import io.murmur.ledger.format.RecordFormat;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.graalvm.nativeimage.ImageSingletons;

/**
 * The cases of the ledger's sealed types, in the order of their declaration, which the builder records. The ledger's
 * formats number them by position, but the executable's reflection returns them in another order with each build.
 */
record SealedCases(Map<Class<?>, List<Class<?>>> byType) {
    /** Finds the types in jars. The builder needs them before it knows which are reachable. */
    static SealedCases in(List<Path> jars, Function<String, Class<?>> loader) {
        Map<Class<?>, List<Class<?>>> byType = new HashMap<>();
        for (Path jar : jars) {
            try (ZipFile zip = new ZipFile(jar.toFile())) {
                zip.stream()
                        .map(ZipEntry::getName)
                        .filter(name -> name.startsWith("io/murmur/ledger/") && name.endsWith(".class"))
                        .map(name -> loader.apply(name.replace(".class", "").replace('/', '.')))
                        .filter(type -> type.isSealed() && !type.isEnum())
                        .forEach(type -> byType.put(type, List.of(type.getPermittedSubclasses())));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return new SealedCases(Map.copyOf(byType));
    }

    /** Replaces a method of the format in the executable. */
    @TargetClass(RecordFormat.class)
    static final class Format {
        private Format() {}

        @Substitute
        static List<Class<?>> cases(Class<?> type) {
            return Objects.requireNonNull(
                    ImageSingletons.lookup(SealedCases.class).byType().get(type), type.getName());
        }
    }
}

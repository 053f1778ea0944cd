package io.murmur.nativeimage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sidecar.os.process.Libc;
import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodType;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The builder ignores metadata that names nothing, and a missing foreign signature fails only when it is called. */
class MetadataTest {
    private static final Path METADATA =
            Path.of("src/main/resources/META-INF/native-image/io.murmur/murmur-native/reachability-metadata.json");
    private static final Map<Class<?>, String> C_TYPES =
            Map.of(long.class, "jlong", int.class, "jint", MemorySegment.class, "void*");

    @Test
    void theForeignCallsAreThoseOfLibc() throws Exception {
        Field field = Libc.class.getDeclaredField("CALL");
        field.setAccessible(true);
        MethodType type = ((MethodHandle) field.get(null)).type();
        // A handle takes the function's address first, and then the segment for errno if it captures that.
        List<String> parameters =
                type.parameterList().stream().skip(2).map(C_TYPES::get).toList();
        assertEquals(
                List.of(MemorySegment.class, MemorySegment.class),
                type.parameterList().subList(0, 2));

        Object downcall = Map.of(
                "returnType", C_TYPES.get(type.returnType()),
                "parameterTypes", parameters,
                "options", Map.of("captureCallState", true));
        assertEquals(
                new ObjectMapper().valueToTree(Map.of("downcalls", List.of(downcall))),
                metadata().get("foreign"));
    }

    @Test
    void nothingElseLinksForeignCalls() throws IOException {
        List<String> links = new ArrayList<>();
        for (Path source : mainSources()) {
            Pattern.compile("downcallHandle|upcallStub")
                    .matcher(Files.readString(source))
                    .results()
                    .forEach(found -> links.add(source.getFileName() + " " + found.group()));
        }
        assertEquals(List.of("Libc.java downcallHandle"), links);
    }

    @Test
    void noOtherModuleAsksWhetherItIsNative() throws IOException {
        for (Path source : mainSources()) {
            String text = Files.readString(source).toLowerCase(Locale.ROOT);
            assertFalse(Stream.of("graalvm", "substrate", "nativeimage").anyMatch(text::contains), source::toString);
        }
    }

    /** A type without members may be absent: libraries look for optional ones. */
    @Test
    void everyRegisteredMemberExists() throws Exception {
        List<String> missing = new ArrayList<>();
        for (JsonNode entry : metadata().get("reflection")) {
            if (entry.has("fields") || entry.has("methods")) {
                Class<?> type = Class.forName(
                        entry.get("type").asText(), false, getClass().getClassLoader());
                List<String> members = members(type).toList();
                Stream.concat(
                                entry.path("fields").valueStream(),
                                entry.path("methods").valueStream())
                        .map(MetadataTest::describe)
                        .filter(member -> !members.contains(member))
                        .forEach(member -> missing.add(type.getName() + "#" + member));
            }
        }
        assertEquals(List.of(), missing);
    }

    /** In any other class, the executable would interpret each access. */
    @Test
    void theBuilderInitialisesEveryClassWithAVarHandle() throws IOException {
        List<String> initialised = Files.readAllLines(Path.of("native.args")).stream()
                .filter(line -> line.startsWith("--initialize-at-build-time="))
                .flatMap(line -> Stream.of(line.split("[=,]")))
                .toList();
        List<String> missing = new ArrayList<>();
        for (Path source : mainSources()) {
            String name = source.toString().replaceAll(".*/java/|\\.java$", "").replace('/', '.');
            if (Files.readString(source).contains("final VarHandle ") && !initialised.contains(name)) {
                missing.add(name);
            }
        }
        assertEquals(List.of(), missing);
    }

    private static JsonNode metadata() throws IOException {
        return new ObjectMapper().readTree(METADATA.toFile());
    }

    private static String describe(JsonNode member) {
        List<String> parameters = member.path("parameterTypes")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
        return member.get("name").asText() + (member.has("parameterTypes") ? parameters : "");
    }

    private static Stream<String> members(Class<?> type) {
        Stream<String> executables = Stream.<Executable[]>of(type.getDeclaredConstructors(), type.getDeclaredMethods())
                .flatMap(Stream::of)
                .map(each -> (each instanceof Method ? each.getName() : "<init>")
                        + Stream.of(each.getParameterTypes())
                                .map(Class::getTypeName)
                                .toList());
        return Stream.concat(Stream.of(type.getDeclaredFields()).map(Field::getName), executables);
    }

    /** Returns the sources of the other modules that the executable may contain. */
    private static List<Path> mainSources() throws IOException {
        List<Path> sources = new ArrayList<>();
        try (Stream<Path> modules = Files.list(Path.of(".."))) {
            for (Path module : Stream.concat(modules, Stream.of(Path.of("../../hierarchical")))
                    .toList()) {
                Path root = module.resolve("src/main/java");
                if (Files.isDirectory(root) && !module.endsWith("native") && !module.endsWith("client")) {
                    try (Stream<Path> files = Files.walk(root)) {
                        files.filter(Files::isRegularFile).forEach(sources::add);
                    }
                }
            }
        }
        return sources;
    }
}

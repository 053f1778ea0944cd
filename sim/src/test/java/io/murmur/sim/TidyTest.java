package io.murmur.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.LineMap;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The house style as a test: it reads every Java source of the repository, whatever its module. */
class TidyTest {

    /** Ratchets: the style asks for 300 and 30; these only ever go down. */
    private static final int FILE_LINES_MAX = 500;

    private static final int METHOD_LINES_MAX = 60;

    /** A state machine is easier to follow in one piece than split across files. */
    private static final int STATE_MACHINE_LINES_MAX = 1_000;

    private static final Pattern STATE_MACHINE = Pattern.compile("(Agent|Agreement|ContentFetcher|Election|Gossip"
            + "|Hierarchy|Leader|LocalGroups|Membership|Multicast|Node|Shard|Simulation|Swarm|Voter)\\.java");

    /** In 10,000 words. */
    private static final int VAGUE_VERBS_MAX = 10;

    private static final Pattern VAGUE_VERB = Pattern.compile("(?i)\\b(tells?|told|telling|says?|said|saying)\\b");
    private static final Pattern WORD = Pattern.compile("\\p{L}+");
    private static final Pattern COMMENT = Pattern.compile("(?m)^\\s*(/\\*|\\*).*| // .*");

    private static final Set<String> TOP_LEVEL = Set.of(
            "pom.xml",
            "README.md",
            "LICENSE",
            "murmur",
            "agent",
            "hierarchical",
            "telemetry-schema",
            "sim",
            "docs",
            "target");

    /** Words that name no thing of the field; matched as whole words of a camel-case name. */
    private static final Pattern EMPTY_WORD =
            Pattern.compile("(Manager|Helper|Util|Utils|Impl|Abstract)(?=\\p{Upper}|\\d|$)");

    // Spelled in halves, so that this file passes its own test.
    private static final Pattern LEFT_OVER = Pattern.compile("\\b(TO" + "DO|FIX" + "ME)\\b");

    /** A sentence with a hidden subject, such as "W" + "ho leads is asked". Questions may begin so. */
    private static final Pattern HIDDEN_SUBJECT = Pattern.compile("\\bW" + "ho(m|ever)?\\b[^.!?]*+(?!\\?)");

    private static final Path ROOT = root(Path.of("").toAbsolutePath());

    private static List<Path> sources = List.of();

    @BeforeAll
    static void findSources() throws IOException {
        try (Stream<Path> paths = Files.walk(ROOT)) {
            sources = paths.filter(path -> path.toString().endsWith(".java"))
                    .filter(path -> isSource(ROOT.relativize(path)))
                    .sorted()
                    .toList();
        }
        assertFalse(sources.isEmpty(), "no sources under " + ROOT);
    }

    @Test
    void everyFileIsShortEnoughToRead() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path source : sources) {
            int lines = Files.readAllLines(source).size();
            int max = STATE_MACHINE.matcher(source.getFileName().toString()).matches()
                    ? STATE_MACHINE_LINES_MAX
                    : FILE_LINES_MAX;
            if (lines > max) {
                found.add(name(source) + ": " + lines + " lines, at most " + max);
            }
        }
        assertNone(found);
    }

    @Test
    void commentsAndPagesUseTheTermsOfTheField() throws IOException {
        StringBuilder comments = new StringBuilder();
        for (Path source : sources) {
            COMMENT.matcher(Files.readString(source))
                    .results()
                    .forEach(found -> comments.append(found.group()).append(' '));
        }
        StringBuilder manual = new StringBuilder();
        for (Path page : pages()) {
            manual.append(Files.readString(page));
        }
        for (StringBuilder text : List.of(comments, manual)) {
            long vague = VAGUE_VERB.matcher(text).results().count();
            long words = WORD.matcher(text).results().count();
            assertTrue(
                    vague * 10_000 < VAGUE_VERBS_MAX * words,
                    vague + " vague verbs in " + words + " words; write publish, report, send or specify");
        }
    }

    @Test
    void nothingIsLeftForLater() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path source : sources) {
            List<String> lines = Files.readAllLines(source);
            for (int i = 0; i < lines.size(); i++) {
                if (LEFT_OVER.matcher(lines.get(i)).find()) {
                    found.add(name(source) + ":" + (i + 1) + ": " + lines.get(i).strip());
                }
            }
        }
        assertNone(found);
    }

    @Test
    void sentencesNameTheirSubject() throws IOException {
        List<String> found = new ArrayList<>();
        for (Path file : Stream.concat(sources.stream(), pages().stream()).toList()) {
            String text = Files.readString(file);
            Matcher sentence = HIDDEN_SUBJECT.matcher(text);
            while (sentence.find()) {
                long line = text.substring(0, sentence.start()).lines().count();
                found.add(name(file) + ":" + line + ": "
                        + sentence.group().lines().findFirst().orElse(""));
            }
        }
        assertNone(found);
    }

    private static List<Path> pages() throws IOException {
        try (Stream<Path> files = Files.walk(ROOT.resolve("docs"))) {
            return Stream.concat(
                            Stream.of(ROOT.resolve("README.md")),
                            files.filter(path -> path.toString().endsWith(".md")))
                    .toList();
        }
    }

    @Test
    void methodsAreShortTypesAreNounsAndNobodySleeps() throws IOException {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        List<String> found = new ArrayList<>();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null)) {
            JavacTask task = (JavacTask)
                    compiler.getTask(null, files, null, List.of(), null, files.getJavaFileObjectsFromPaths(sources));
            SourcePositions positions = Trees.instance(task).getSourcePositions();
            for (CompilationUnitTree unit : task.parse()) {
                unit.accept(new Reader(unit, positions, found), null);
            }
        }
        assertNone(found);
    }

    @Test
    void everyPackageIsNullMarkedAndIntroduced() throws IOException {
        Set<String> found = new TreeSet<>();
        for (Path source : sources) {
            Path folder = source.resolveSibling("package-info.java");
            // A test may live in a package that its module's main sources introduce.
            Path main = Path.of(folder.toString().replaceFirst("src/(test|bench)/java", "src/main/java"));
            Path test = Path.of(folder.toString().replaceFirst("src/bench/java", "src/test/java"));
            // A test alone in its package may carry the mark itself; main sources always have an introduction.
            Path alone = source.toString().contains("src/main/java") ? folder : source;
            if (Stream.of(folder, main, test, alone).noneMatch(TidyTest::isNullMarked)) {
                found.add(name(folder) + ": missing, or without @NullMarked");
            }
        }
        assertNone(List.copyOf(found));
    }

    @Test
    void theTopLevelHoldsOnlyWhatItNames() throws IOException {
        try (Stream<Path> entries = Files.list(ROOT)) {
            List<String> odd = entries.map(entry -> entry.getFileName().toString())
                    .filter(entry -> !entry.startsWith(".") && !TOP_LEVEL.contains(entry))
                    .sorted()
                    .toList();
            assertEquals(List.of(), odd);
        }
    }

    /** Collects what one source does against the style, each with its line. */
    private static final class Reader extends TreeScanner<@Nullable Void, @Nullable Void> {

        private final CompilationUnitTree unit;
        private final SourcePositions positions;
        private final LineMap lines;
        private final List<String> found;

        Reader(CompilationUnitTree unit, SourcePositions positions, List<String> found) {
            this.unit = unit;
            this.positions = positions;
            this.lines = unit.getLineMap();
            this.found = found;
        }

        @Override
        public @Nullable Void visitClass(ClassTree type, @Nullable Void unused) {
            if (EMPTY_WORD.matcher(type.getSimpleName()).find()) {
                report(type, "a type named " + type.getSimpleName());
            }
            return super.visitClass(type, null);
        }

        @Override
        public @Nullable Void visitMethod(MethodTree method, @Nullable Void unused) {
            long first = line(positions.getStartPosition(unit, method));
            long last = line(positions.getEndPosition(unit, method));
            if (last - first + 1 > METHOD_LINES_MAX) {
                report(method, method.getName() + " has " + (last - first + 1) + " lines, at most " + METHOD_LINES_MAX);
            }
            return super.visitMethod(method, null);
        }

        @Override
        public @Nullable Void visitMemberSelect(MemberSelectTree select, @Nullable Void unused) {
            String text = select.toString();
            if (text.equals("Thread.sleep") || text.equals("java.lang.Thread.sleep")) {
                report(select, "a sleeping thread: step the clock instead");
            }
            return super.visitMemberSelect(select, null);
        }

        private void report(Tree tree, String what) {
            Path source = Path.of(unit.getSourceFile().toUri());
            found.add(name(source) + ":" + line(positions.getStartPosition(unit, tree)) + ": " + what);
        }

        private long line(long position) {
            return position < 0 ? 1 : lines.getLineNumber(position);
        }
    }

    private static boolean isSource(Path path) {
        String text = path.toString().replace('\\', '/');
        return text.contains("src/") && text.contains("/java/") && !text.startsWith(".") && !text.contains("target/");
    }

    private static boolean isNullMarked(Path source) {
        try {
            return Files.exists(source)
                    && Files.readString(source).lines().anyMatch(line -> line.startsWith("@NullMarked"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void assertNone(List<String> found) {
        assertEquals("", String.join("\n", found));
    }

    private static String name(Path path) {
        return ROOT.relativize(path).toString();
    }

    private static Path root(Path folder) {
        if (Files.isDirectory(folder.resolve("telemetry-schema"))) {
            return folder;
        }
        Path parent = folder.getParent();
        if (parent == null) {
            throw new IllegalStateException("not inside the repository");
        }
        return root(parent);
    }
}

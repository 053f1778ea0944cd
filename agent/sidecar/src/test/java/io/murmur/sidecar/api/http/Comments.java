package io.murmur.sidecar.api.http;

import com.sun.source.doctree.DocCommentTree;
import com.sun.source.doctree.DocTree;
import com.sun.source.doctree.EntityTree;
import com.sun.source.doctree.LiteralTree;
import com.sun.source.doctree.ParamTree;
import com.sun.source.doctree.TextTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.util.DocTrees;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreePathScanner;
import io.murmur.protocol.manual.Page;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Reads the Javadoc of the API's documents, which provides their descriptions in the manual. */
final class Comments {
    private static final Path SOURCES = Page.root().resolve("agent/sidecar/src/main/java");

    private final Map<String, DocCommentTree> byType = new HashMap<>();

    Comments() {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, null);
                Stream<Path> documents =
                        Files.walk(SOURCES).filter(path -> path.toString().matches(".*(Documents|Problem)\\.java"))) {
            JavacTask task = (JavacTask) compiler.getTask(
                    null, files, null, List.of(), null, files.getJavaFileObjectsFromPaths(documents.toList()));
            DocTrees trees = DocTrees.instance(task);
            for (CompilationUnitTree unit : task.parse()) {
                new Reader(trees).scan(unit, null);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private final class Reader extends TreePathScanner<@Nullable Void, @Nullable Void> {
        private final DocTrees trees;

        Reader(DocTrees trees) {
            this.trees = trees;
        }

        @Override
        public @Nullable Void visitClass(ClassTree type, @Nullable Void unused) {
            DocCommentTree comment = trees.getDocCommentTree(getCurrentPath());
            if (comment != null) {
                byType.put(type.getSimpleName().toString(), comment);
            }
            return super.visitClass(type, null);
        }
    }

    /** Returns the description of a document. */
    String of(Class<?> document) {
        return text(comment(document).getFullBody());
    }

    /** Returns the description of a field. Fails if it has no param tag. */
    String of(Class<?> document, String field) {
        for (DocTree tag : comment(document).getBlockTags()) {
            if (tag instanceof ParamTree param && param.getName().toString().equals(field)) {
                return text(param.getDescription());
            }
        }
        throw new AssertionError("the comment of " + document.getSimpleName() + " has no @param " + field);
    }

    private DocCommentTree comment(Class<?> document) {
        DocCommentTree comment = byType.get(document.getSimpleName());
        if (comment == null) {
            throw new AssertionError(document.getSimpleName() + " has no comment");
        }
        return comment;
    }

    /** Returns the text as one line of Markdown. */
    private static String text(List<? extends DocTree> trees) {
        return trees.stream().map(Comments::text).collect(Collectors.joining()).replaceAll("\\s+", " ");
    }

    private static String text(DocTree tree) {
        return switch (tree) {
            case TextTree text -> text.getBody();
            case LiteralTree literal -> "`" + literal.getBody().getBody() + "`";
            case EntityTree entity -> throw new AssertionError("write the character instead of " + entity);
            default -> throw new AssertionError("the manual cannot show " + tree);
        };
    }
}

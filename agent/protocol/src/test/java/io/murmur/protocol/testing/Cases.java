package io.murmur.protocol.testing;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.AnnotationBasedArgumentsProvider;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsSource;
import org.junit.jupiter.params.support.ParameterDeclarations;

/** The comma-separated arguments of a parameterized test. The {@link Quick} tier leaves out {@code more}. */
@Retention(RetentionPolicy.RUNTIME)
@ArgumentsSource(Cases.Provider.class)
public @interface Cases {
    String[] quick();

    String[] more();

    /** Reads the annotation for JUnit. */
    final class Provider extends AnnotationBasedArgumentsProvider<Cases> {
        @Override
        protected Stream<Arguments> provideArguments(
                ParameterDeclarations parameters, ExtensionContext context, Cases cases) {
            return Stream.concat(Stream.of(cases.quick()), Quick.IS_RUNNING ? Stream.of() : Stream.of(cases.more()))
                    .map(line -> Arguments.of((Object[]) line.split(", *", -1)));
        }
    }
}

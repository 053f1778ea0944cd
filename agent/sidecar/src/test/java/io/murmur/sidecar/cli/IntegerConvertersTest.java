package io.murmur.sidecar.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.testing.CommandRun;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class IntegerConvertersTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            counter add jobs 1,000                | (AMOUNT): expected an integer such as 1000, not '1,000'
            max raise seen 9223372036854775808    | (NUMBER): 9223372036854775808 is out of range
            set list blocked --limit ten          | '--limit': expected an integer such as 1000, not 'ten'
            set list blocked --limit 2147483648   | '--limit': 2147483648 is out of range
            ca roll requests --weight a=1.5       | expected an integer such as 1000, not '1.5'
            """)
    void anInvalidIntegerIsAUsageErrorThatStatesWhatIsExpected(String words, String message) {
        String error = CommandRun.of(words.split(" ", -1)).expectError(2);
        assertTrue(error.lines().findFirst().orElseThrow().endsWith(message), error);
    }

    @Test
    void noCommandTakesANumberOfATypeWithoutAConverter() {
        assertEquals(
                Set.of(int.class, Integer.class, long.class, Long.class),
                argumentTypes(Murmur.withAllCommands())
                        .filter(type ->
                                (type.isPrimitive() && type != boolean.class) || Number.class.isAssignableFrom(type))
                        .collect(Collectors.toSet()));
    }

    private static Stream<Class<?>> argumentTypes(CommandLine command) {
        return Stream.concat(
                command.getCommandSpec().args().stream().flatMap(argument -> Stream.of(argument.auxiliaryTypes())),
                command.getSubcommands().values().stream().flatMap(IntegerConvertersTest::argumentTypes));
    }
}

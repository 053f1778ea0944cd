package io.murmur.sidecar.feature.ledger;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config;
import io.murmur.config.ConfigReader;
import io.murmur.sidecar.run.Preflight;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LedgerFolderTest {
    private static final String FILE = "ledger: {bind: '127.0.0.1:17948'}";

    @Test
    void theLedgerNeedsADataDirectoryWhichMayComeFromTheEnvironment(@TempDir Path folder) throws Exception {
        Preflight.check(ConfigReader.read("murmur.yaml", FILE, Map.of("MURMUR_STORE_DATA_DIR", folder.toString())));

        Config without = ConfigReader.read("murmur.yaml", FILE, Map.of());
        assertTrue(assertThrows(IllegalArgumentException.class, () -> Preflight.check(without))
                .toString()
                .contains("needs store.dataDir"));
    }
}

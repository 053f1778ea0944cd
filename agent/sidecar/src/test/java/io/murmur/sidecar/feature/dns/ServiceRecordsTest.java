package io.murmur.sidecar.feature.dns;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.config.CheckSpec;
import io.murmur.config.ServiceSpec;
import io.murmur.config.Tags;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Zone;
import io.murmur.sidecar.feature.service.CheckResult;
import io.murmur.sidecar.feature.service.Instance;
import io.murmur.sidecar.os.transport.Addresses;
import io.netty.handler.codec.dns.DnsRecordType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ServiceRecordsTest {
    private static Instance worker(Address agent) {
        String host = Addresses.socket(agent).getAddress().getHostAddress();
        ServiceSpec spec = new ServiceSpec("llm", "", host, 0, new Tags(Map.of()), CheckSpec.NONE);
        return new Instance(1, "ada", new Zone(""), spec, false, false, agent.port(), new CheckResult(true, ""), 1);
    }

    @Test
    void aWorkerAtARelayedAgentHasNoRecord() {
        for (Address relay : List.of(new Address(0, 0xFFFF_0A01_0002L, 7946), new Address(0xFD00L << 48, 1, 7946))) {
            ServiceRecords records = new ServiceRecords(List.of(List.of(worker(relay.slot(1)), worker(relay))));
            assertEquals(1, records.reply(DnsRecordType.ANY).answers().size());
            assertEquals(1, records.reply(DnsRecordType.SRV).additional().size());
        }
    }
}

package io.murmur.sidecar.feature.swarm;

import static io.murmur.sidecar.api.http.Encodings.hex;

import io.murmur.hierarchical.query.gather.question.UnitQuery;
import io.murmur.hierarchical.query.gather.question.UnitQuery.Unit;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The JSON documents of any part of the tree. */
public final class UnitDocuments {
    private UnitDocuments() {}

    /**
     * A group of agents, or a higher group with everything below it.
     *
     * @param id 16 hexadecimal digits
     * @param level 0 for a group of agents
     * @param zone the zone of most agents below it; empty if not configured
     * @param term the number of the last election
     * @param leader the id of its leader; absent if none is known
     * @param leaderName the name of its leader; absent if unknown
     * @param groups the number of groups of agents in it that responded
     * @param live the number of their members that are alive or suspect
     * @param dead the number of their members that are dead
     */
    public record UnitDocument(
            String id,
            int level,
            String zone,
            long term,
            @Nullable String leader,
            @Nullable String leaderName,
            int groups,
            int live,
            int dead) {
        static UnitDocument of(Unit unit) {
            return new UnitDocument(
                    hex(unit.id()),
                    unit.level(),
                    unit.zone().label(),
                    unit.term(),
                    unit.leader() == 0 ? null : hex(unit.leader()),
                    unit.leaderName().isEmpty() ? null : unit.leaderName(),
                    unit.groups(),
                    unit.live(),
                    unit.dead());
        }
    }

    /**
     * One unit of the tree, and its children.
     *
     * @param unit the requested unit
     * @param above the ids of the units above it, from the top down
     * @param children the units or groups one level below, by id; empty at level 0
     * @param members at level 0, up to 160 members without their tags, the live ones first; otherwise empty
     * @param coverage the part of the swarm that responded
     */
    public record SubtreeDocument(
            UnitDocument unit,
            List<String> above,
            List<UnitDocument> children,
            List<MemberDocument> members,
            CoverageDocument coverage) {
        /** Describes a unit for the agent {@code self}. Returns null if no group that responded is below the unit. */
        public static @Nullable SubtreeDocument of(long id, Covered<UnitQuery.Answer> gathered, long self) {
            List<Unit> units = gathered.answer().units();
            Unit unit = units.stream().filter(row -> row.id() == id).findFirst().orElse(null);
            if (unit == null) {
                return null;
            }
            return new SubtreeDocument(
                    UnitDocument.of(unit),
                    units.stream()
                            .filter(row -> row.level() > unit.level())
                            .map(row -> hex(row.id()))
                            .toList(),
                    units.stream()
                            .filter(row -> row.level() < unit.level())
                            .map(UnitDocument::of)
                            .toList(),
                    gathered.answer().members().stream()
                            .map(member -> MemberDocument.of(member, self))
                            .toList(),
                    gathered.coverage());
        }
    }
}

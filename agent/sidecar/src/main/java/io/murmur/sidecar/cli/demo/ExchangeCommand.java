package io.murmur.sidecar.cli.demo;

import io.murmur.config.Config;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.exchange.ExchangeAudit;
import io.murmur.ledger.exchange.TradingFloor;
import io.murmur.sidecar.cli.base.CliCommand;
import io.murmur.sidecar.cli.base.LedgerJar;
import io.murmur.sidecar.feature.log.Console;
import java.io.IOException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Trades on the ledger's example state machine while shard leaders are stopped in turn, then audits the books. */
@Command(
        name = "exchange",
        description = {
            "Run a stock exchange on a ledger of nine agents while its leaders fail.",
            "Trades 15 symbols, stops the shard leaders in turn, then audits the books."
        })
final class ExchangeCommand extends CliCommand {
    private static final int TURN_SECONDS = 3;

    @Option(names = "--seconds", paramLabel = "N", description = "How long to trade (default: 20).")
    private int seconds = 20;

    @Option(names = "--rate", paramLabel = "N", description = "Orders per second, across all shards (default: 600).")
    private int rate = 600;

    @Option(names = "--seed", paramLabel = "N", description = "The random seed for the orders (default: 1).")
    private long seed = 1;

    @Option(names = "--calm", description = "Do not stop any agent.")
    private boolean calm;

    @Override
    public Integer call() throws InterruptedException {
        LedgerJar.require();
        if (seconds < 1 || rate < 1) {
            throw usageError("--seconds and --rate must be at least 1.");
        }
        try (Console _ = Console.install(err(), new Config.Log(Config.LogFormat.PLAIN, Config.LogLevel.ERROR));
                ExchangeAgents agents = new ExchangeAgents()) {
            Runtime.getRuntime().addShutdownHook(new Thread(agents::close));
            bootstrap(agents);
            TradingFloor floor = new TradingFloor(steps -> agents.ledger().transact(steps), seed);
            trade(agents, floor);
            return audit(floor);
        } catch (IOException | ExecutionException | CompletionException e) {
            print("FAILED: " + e.getMessage());
            return 1;
        }
    }

    private void bootstrap(ExchangeAgents agents) throws IOException, InterruptedException, ExecutionException {
        print("1. Nine agents in three zones discover each other and bootstrap a ledger.");
        for (String name : ExchangeAgents.NAMES) {
            agents.start(name);
        }
        agents.awaitLeaders();
        for (LedgerStatus.OfShard shard : agents.ledger().status().shards()) {
            print("   shard " + shard.shard() + "   " + String.join(", ", shard.members()));
        }
    }

    private void trade(ExchangeAgents agents, TradingFloor floor)
            throws IOException, InterruptedException, ExecutionException {
        print("2. Traders send " + rate + " orders a second. Some span two order books atomically.");
        long startNanos = System.nanoTime();
        FutureTask<Boolean> trading = new FutureTask<>(() -> {
            floor.trade(rate, Duration.ofSeconds(seconds));
            return true;
        });
        Thread.ofPlatform().daemon().name("murmur-traders").start(trading);
        Optional<String> stopped = Optional.empty();
        for (int turn = 0; !finishesWithinTurn(trading); turn++) {
            int shard = turn / 2 % ExchangeAgents.SHARDS;
            String event = "";
            if (stopped.isPresent()) {
                agents.start(stopped.get());
                event = stopped.get() + " has restarted"
                        + agents.leader(shard)
                                .map(name -> ", and " + name + " leads")
                                .orElse("");
                stopped = Optional.empty();
            } else if (!calm && turn % 2 == 0) {
                stopped = agents.leader(shard);
                stopped.ifPresent(agents::stop);
                event = stopped.map(name -> name + ", the leader of shard " + shard + ", is stopped")
                        .orElse("");
            }
            print(String.format(
                    Locale.ROOT,
                    "   %3.0f s %,9d orders   %s",
                    (System.nanoTime() - startNanos) / 1e9,
                    floor.orders(),
                    event));
        }
    }

    private static boolean finishesWithinTurn(Future<?> trading) throws InterruptedException, ExecutionException {
        try {
            trading.get(TURN_SECONDS, TimeUnit.SECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        }
    }

    private int audit(TradingFloor floor) {
        print("3. An audit compares the books with the responses that the traders received.");
        ExchangeAudit audit = floor.audit();
        print(String.format(
                Locale.ROOT,
                "   %,d orders, %,d fills, %,d trades across books",
                audit.orders(),
                audit.fills(),
                audit.swaps()));
        audit.faults().forEach(fault -> print("   " + fault));
        print(
                audit.faults().isEmpty()
                        ? "Done: the books balance, and no order was lost or duplicated."
                        : "FAILED: the books do not balance");
        return audit.faults().isEmpty() ? 0 : 1;
    }

    private void print(String line) {
        out().println(line.stripTrailing());
    }
}

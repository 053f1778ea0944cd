"""Clusters of etcd, NATS and Redis."""

from collections.abc import Sequence
from dataclasses import dataclass

from measure.swarm import Machine, Process, free_addresses, wait_for
from measure.system import request


@dataclass(frozen=True)
class Cluster:
    urls: Sequence[str]
    processes: Sequence[Process]


@dataclass(frozen=True)
class Network:
    """Servers listen at the IP address `near`, and reach each other at `far`."""

    near: str
    far: str


LOOPBACK = Network("127.0.0.1", "127.0.0.1")


def port_pairs(count: int, network: Network) -> list[tuple[str, str]]:
    """Returns, for each server, a port for clients and one for other servers."""
    ports = [address.rpartition(":")[2] for address in free_addresses(2 * count, network.near)]
    return list(zip(ports[:count], ports[count:], strict=True))


def await_log(servers: Sequence[Process], text: str) -> None:
    wait_for(f"starting {servers[0].log.stem}", lambda: all(text in each.log.read_text() for each in servers), 60)


def etcd(host: Machine, size: int, network: Network = LOOPBACK) -> Cluster:
    """The leader's URL comes last."""
    ports = port_pairs(size, network)
    cluster = ",".join(f"etcd-{number}=http://{network.far}:{peer}" for number, (_, peer) in enumerate(ports))
    urls, members = [f"http://127.0.0.1:{client}" for client, _ in ports], []
    for number, (url, (_, peer)) in enumerate(zip(urls, ports, strict=True)):
        name = f"etcd-{number}"
        words = ["etcd", f"--name={name}", f"--data-dir={host.work / name}", f"--initial-cluster={cluster}"]
        words += [f"--listen-client-urls={url}", f"--listen-peer-urls=http://{network.near}:{peer}"]
        words += [f"--advertise-client-urls={url}", f"--initial-advertise-peer-urls=http://{network.far}:{peer}"]
        members.append(host.spawn(name, words, {}))
    await_log(members, "ready to serve client requests")
    return Cluster(sorted(urls, key=etcd_leader(urls).__eq__), members)


def etcd_leader(urls: Sequence[str]) -> str:
    def leads(url: str) -> bool:
        try:
            return "\netcd_server_is_leader 1" in request(f"{url}/metrics")[1]
        except ConnectionError:
            return False

    return wait_for("electing etcd's leader", lambda: next(filter(leads, urls), None))


def nats(host: Machine, size: int, network: Network = LOOPBACK, *, jetstream: bool = False) -> Cluster:
    ports, servers = port_pairs(size, network), []
    routes = ",".join(f"nats://{network.far}:{route}" for _, route in ports)
    for number, (client, route) in enumerate(ports):
        name = f"nats-{number}"
        words = ["nats-server", f"--name={name}", "--addr=127.0.0.1", f"--port={client}", "--cluster_name=race"]
        words += [f"--cluster=nats://{network.near}:{route}", f"--cluster_advertise={network.far}:{route}"]
        words += [f"--routes={routes}", *(["--jetstream", f"--store_dir={host.work / name}"] * jetstream)]
        servers.append(host.spawn(name, words, {}))
    await_log(servers, "Server is ready")
    return Cluster([f"nats://127.0.0.1:{client}" for client, _ in ports], servers)


def redis(host: Machine, size: int, network: Network = LOOPBACK) -> Cluster:
    """The first server is the primary. None saves its data."""
    ports, servers = [client for client, _ in port_pairs(size, network)], []
    for number, port in enumerate(ports):
        words = ["redis-server", "--bind", network.near, "--port", port, "--protected-mode", "no", "--save", ""]
        words += ["--dir", str(host.work), "--dbfilename", f"{port}.rdb", "--repl-diskless-sync-delay", "0"]
        words += ["--replicaof", network.far, ports[0]] * (number > 0)
        servers.append(host.spawn(f"redis-{number}", words, {}))
    await_log(servers[1:], "Finished with success")
    return Cluster([f"redis://{network.near}:{port}" for port in ports], servers)

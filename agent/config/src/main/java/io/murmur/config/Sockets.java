package io.murmur.config;

/** The socket implementation of the UDP transport. */
public enum Sockets {
    /** Epoll if its native library loads, otherwise the JDK's sockets. */
    AUTO,
    /** The JDK's sockets. */
    NIO,
    /** Linux epoll through Netty's native library, which receives many datagrams per system call. */
    EPOLL
}

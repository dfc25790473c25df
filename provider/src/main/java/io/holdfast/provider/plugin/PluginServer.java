package io.holdfast.provider.plugin;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioServerSocketChannel;
import io.grpc.netty.shaded.io.netty.handler.ssl.ClientAuth;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslContextBuilder;
import io.grpc.netty.shaded.io.netty.handler.ssl.SslProvider;
import io.grpc.stub.StreamObserver;
import io.holdfast.provider.wire.GRPCControllerGrpc;
import io.holdfast.provider.wire.Wire;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** Serves one OpenTofu on the loopback. Any user of the machine reaches the port, so only one certificate gets in. */
public final class PluginServer {
    private final CountDownLatch ended = new CountDownLatch(1);
    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    private final Identity identity;
    private final Server server;

    public PluginServer(X509Certificate caller, UnaryOperator<String> environment)
            throws IOException, GeneralSecurityException {
        identity = Identity.make();
        SslContextBuilder tls = SslContextBuilder.forServer(identity.key(), identity.certificate())
                .trustManager(caller)
                .clientAuth(ClientAuth.REQUIRE);
        server = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                .channelType(NioServerSocketChannel.class)
                .bossEventLoopGroup(loop)
                .workerEventLoopGroup(loop)
                // Netty's own TLS does not take the P-521 key of the caller.
                .sslContext(GrpcSslContexts.configure(tls, SslProvider.JDK).build())
                .addService(new Calls(environment))
                .addService(new GRPCControllerGrpc.GRPCControllerImplBase() {
                    @Override
                    public void shutdown(Wire.Nothing request, StreamObserver<Wire.Nothing> answer) {
                        answer.onNext(request);
                        answer.onCompleted();
                        end();
                    }
                })
                .build()
                .start();
    }

    /** The line from which the caller learns where to dial, and whom to believe there. */
    public String greeting() throws GeneralSecurityException {
        String certificate = Base64.getEncoder()
                .withoutPadding()
                .encodeToString(identity.certificate().getEncoded());
        return "1|6|tcp|127.0.0.1:" + server.getPort() + "|grpc|" + certificate;
    }

    /** A line to this server, as OpenTofu dials it. */
    public ManagedChannel dial(Identity caller) throws IOException {
        SslContextBuilder tls = SslContextBuilder.forClient()
                .keyManager(caller.key(), caller.certificate())
                .trustManager(identity.certificate());
        return NettyChannelBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.getPort()))
                .overrideAuthority("localhost")
                .sslContext(GrpcSslContexts.configure(tls, SslProvider.JDK).build())
                .build();
    }

    public void end() {
        ended.countDown();
    }

    public void awaitEnd() throws InterruptedException {
        ended.await();
        server.shutdown().awaitTermination(200, TimeUnit.MILLISECONDS);
        // The end of the process would wait 300 ms for this thread.
        loop.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS).await(200);
    }
}

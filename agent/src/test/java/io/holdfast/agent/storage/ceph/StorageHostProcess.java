package io.holdfast.agent.storage.ceph;

import com.google.protobuf.TextFormat;
import io.holdfast.agent.result.Results;
import io.holdfast.protocol.agent.CephPool;
import io.holdfast.protocol.agent.CephRequest;
import io.holdfast.protocol.agent.Command;
import io.holdfast.protocol.agent.CommandResult;
import io.holdfast.protocol.agent.Welcome;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;

/** The agent's part on one host of built-ceph.sh, and a client of the pool. It answers each line with one line. */
final class StorageHostProcess {
    private StorageHostProcess() {}

    public static void main(String[] arguments) throws IOException {
        CephPool pool = CephPool.newBuilder()
                .setFsid("11111111-2222-3333-4444-555555555555")
                .addAllMonitors(List.of("10.99.3.1:3300", "10.99.3.2:3300", "10.99.3.3:3300"))
                .setPool("holdfast")
                .setUser("admin")
                .setKey("AQAAAAAAAAAAABAAgP8AdGVzdC1rZXktb25seQ==")
                .build();
        CephCommands commands = new CephCommands("host", Welcome::getDefaultInstance, _ -> false, _ -> false);
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        try (Rados client = Rados.connect(pool, 120)) {
            for (String line = input.readLine(); line != null; line = input.readLine()) {
                CommandResult result = Results.done("");
                switch (line) {
                    case "write" -> {
                        for (int object = 0; object < 32; object++) {
                            client.write("object" + object, 0, new byte[512]);
                        }
                    }
                    case "run" -> Thread.ofPlatform().daemon().start(commands);
                    case "restart, and wait a minute" ->
                        new StorageHost().rejoinIfForgotten(System.nanoTime() + 60_000_000_000L);
                    default -> {
                        Command.Builder command = Command.newBuilder();
                        command.getCephBuilder().getDatastoreBuilder().setCeph(pool);
                        command.getCephBuilder().mergeFrom(TextFormat.parse(line, CephRequest.class));
                        result = commands.carryOut(command.build());
                    }
                }
                System.out.println("= " + Base64.getEncoder().encodeToString(result.toByteArray()));
            }
        }
    }
}

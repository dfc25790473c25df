package io.holdfast.agent.backup;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.stream.JsonReader;
import io.holdfast.protocol.disk.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Looks into single packs, the files in which restic keeps its blobs. Writes nothing to the repository. */
record Packs(Restic restic) {
    /**
     * A pack that the index names.
     *
     * @param trees it holds directories, on which no later backup builds
     * @param present the repository has its file
     */
    record Pack(String id, List<String> blobs, boolean trees, boolean present) {}

    /** Those of these packs that the index names. */
    List<Pack> indexed(Set<String> ids) throws IOException, InterruptedException {
        if (ids.isEmpty()) {
            return List.of();
        }
        List<String> present = restic.run(
                List.of("list", "packs", "--no-lock"),
                process -> process.inputReader(StandardCharsets.UTF_8)
                        .lines()
                        .filter(ids::contains)
                        .toList());
        List<String> indexes = restic.run(
                List.of("list", "index", "--no-lock"),
                process -> process.inputReader(StandardCharsets.UTF_8).lines().toList());
        Map<String, Pack> found = new TreeMap<>();
        for (int next = 0; next < indexes.size() && found.size() < ids.size(); next++) {
            eachPack(indexes.get(next), entry -> {
                String id = entry.get("id").getAsString();
                if (ids.contains(id)) {
                    found.put(id, pack(entry, present.contains(id)));
                }
            });
        }
        return List.copyOf(found.values());
    }

    private void eachPack(String index, Catalogue.Visitor<JsonObject> visitor)
            throws IOException, InterruptedException {
        restic.run(List.of("cat", "index", index, "--no-lock"), process -> {
            JsonReader reader = new JsonReader(process.inputReader(StandardCharsets.UTF_8));
            reader.beginObject();
            while (!reader.nextName().equals("packs")) {
                reader.skipValue();
            }
            reader.beginArray();
            while (reader.hasNext()) {
                visitor.visit(JsonParser.parseReader(reader).getAsJsonObject());
            }
            return true;
        });
    }

    private static Pack pack(JsonObject entry, boolean present) {
        List<JsonObject> blobs = entry.getAsJsonArray("blobs").asList().stream()
                .map(JsonElement::getAsJsonObject)
                .toList();
        return new Pack(
                entry.get("id").getAsString(),
                blobs.stream().map(blob -> blob.get("id").getAsString()).toList(),
                blobs.stream().allMatch(blob -> blob.get("type").getAsString().equals("tree")),
                present);
    }

    /** Whether the file is what its name says. */
    boolean unchanged(Pack pack) throws IOException, InterruptedException {
        return pack.present()
                && read("pack", pack.id(), process -> pack.id().equals(Sha256.of(process.getInputStream())));
    }

    /** The blobs of a pack that can't be read. */
    List<String> lost(Pack pack) throws IOException, InterruptedException {
        List<String> lost = new ArrayList<>();
        for (String blob : pack.blobs()) {
            if (!pack.present() || !read("blob", blob, process -> true)) {
                lost.add(blob);
            }
        }
        return lost;
    }

    /** Saves each blob of a pack that is not lost as a file in this folder. Any failure now is an error. */
    void save(Pack pack, Path folder) throws IOException, InterruptedException {
        List<String> lost = lost(pack);
        for (String blob : pack.blobs()) {
            if (!lost.contains(blob)) {
                restic.run(
                        List.of("cat", "blob", blob, "--no-lock"),
                        process -> Files.copy(
                                process.getInputStream(), folder.resolve(blob), StandardCopyOption.REPLACE_EXISTING));
            }
        }
    }

    /** A failure counts as damage only if the repository still answers. */
    private boolean read(String kind, String id, Restic.Talk<Boolean> talk) throws IOException, InterruptedException {
        try {
            return restic.run(List.of("cat", kind, id, "--no-lock"), talk);
        } catch (IOException unreadable) {
            restic.open(false);
            return false;
        }
    }
}

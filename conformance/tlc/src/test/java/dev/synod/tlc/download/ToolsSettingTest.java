package dev.synod.tlc.download;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.BasicAuthenticator;
import com.sun.net.httpserver.HttpServer;
import dev.synod.tlc.repair.StableJar;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ToolsSettingTest {
    @TempDir
    private Path folder;

    private static String digest(String algorithm, byte[] bytes) throws NoSuchAlgorithmException {
        return HexFormat.of().formatHex(MessageDigest.getInstance(algorithm).digest(bytes));
    }

    @Test
    void aPasswordIsUsedButNeverShownAndAStalledDownloadEnds() throws Exception {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/stalls", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().write(new byte[10]);
            exchange.getResponseBody().flush();
        });
        server.createContext("/private", exchange -> {
            exchange.sendResponseHeaders(200, 1);
            exchange.getResponseBody().write(7);
            exchange.close();
        }).setAuthenticator(new BasicAuthenticator("tools") {
            @Override
            public boolean checkCredentials(String user, String password) {
                return user.equals("ada") && password.equals("secret");
            }
        });
        server.start();
        try {
            String host = "127.0.0.1:" + server.getAddress().getPort();
            assertThat(Download.get("http://ada:secret@" + host + "/private", Duration.ofMinutes(1))).containsExactly(7);
            assertThatThrownBy(() -> Download.get("http://" + host + "/stalls", Duration.ofMillis(200))).hasMessageContaining("sent nothing");

            ToolsSetting setting = new ToolsSetting(folder, folder, "http://ada:secret@" + host);
            String checksum = "#sha256=" + "0".repeat(64);
            for (String tools : List.of("org.x:tools:1", "http://ada:secret@" + host + "/private", "ftp://ada:secret@" + host,
                    "http://ada:secret@" + host + "/private" + checksum, "http://bob:secret@" + host + "/private" + checksum,
                    "http://ada:a secret@" + host + "/t.jar" + checksum, "http://" + host + "/t.jar?token=secret" + checksum)) {
                assertThatThrownBy(() -> setting.tools(tools, folder)).hasMessageContaining(host).hasMessageNotContaining("secret");
            }
        } finally {
            server.stop(0);
        }
    }

    @Test
    void toolsAreDownloadedOnceAndOnlyWithTheirChecksum() throws Exception {
        byte[] jar = StableJar.content(Map.of("tlc2/TLC.class", new byte[0]));
        Map<String, byte[]> files = Map.of("/t.jar", jar, "/org/x/tools/2/tools-2.jar", jar, "/org/x/tools/2/tools-2.jar.sha1",
                digest("SHA-1", jar).getBytes(StandardCharsets.US_ASCII));
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            byte[] body = files.getOrDefault(exchange.getRequestURI().getPath(), new byte[1]);
            exchange.sendResponseHeaders(body.length == 1 ? 404 : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            String address = "http://127.0.0.1:" + server.getAddress().getPort();
            ToolsSetting setting = new ToolsSetting(folder.resolve("cache"), folder.resolve("local"), address);
            assertThat(setting.tools(null, folder).isBundled()).isTrue();
            assertThatThrownBy(() -> setting.tools(address + "/t.jar", folder)).hasMessageContaining("#sha256=");
            assertThat(requests).hasValue(0);

            assertThatThrownBy(() -> setting.tools(address + "/t.jar#sha256=" + "0".repeat(64), folder))
                    .hasMessageContaining(digest("SHA-256", jar));
            assertThatThrownBy(() -> setting.tools("org.x:tools:3", folder)).hasMessageContaining("404");
            assertThat(folder.resolve("cache")).doesNotExist();

            String url = address + "/t.jar#sha256=" + digest("SHA-256", jar);
            Files.writeString(setting.tools(url, folder).classPath(), "damaged");
            assertThat(setting.tools(url, folder).classPath()).hasBinaryContent(jar);
            assertThat(setting.tools("org.x:tools:2", folder).classPath()).hasBinaryContent(jar);
            requests.set(0);
            setting.tools(url, folder);
            setting.tools("org.x:tools:2", folder);
            assertThat(setting.tools("own.jar", Files.write(folder.resolve("own.jar"), jar).getParent()).isBundled()).isFalse();
            assertThat(requests).hasValue(0);
        } finally {
            server.stop(0);
        }
    }
}

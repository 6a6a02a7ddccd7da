package dev.synod.tlc.download;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Authenticator;
import java.net.HttpURLConnection;
import java.net.PasswordAuthentication;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Fetches a file over HTTP. No message of its exceptions contains the address. */
@NullMarked
final class Download {
    private Download() {
    }

    /** Returns an address without its user, password and query, which may all be secret. */
    static String shown(String url) {
        return url.replaceFirst("(?s)(?<=://).*@", "***@").replaceFirst("(?s)\\?.*", "?***");
    }

    /**
     * Returns the content at an address, which may have a user and a password for its host.
     *
     * @param patience how long the server may send nothing
     */
    static byte[] get(String url, Duration patience) throws IOException {
        ByteArrayOutputStream content = new ByteArrayOutputStream();
        CompletableFuture<HttpResponse<Void>> response;
        try {
            URI address = new URI(url);
            HttpClient.Builder client = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL);
            if (address.getUserInfo() != null) {
                client.authenticator(new Login(address));
            }
            response = client.build().sendAsync(HttpRequest.newBuilder(new URI(url.replaceFirst("(?<=://)[^/?#]*@", ""))).build(),
                    HttpResponse.BodyHandlers.ofByteArrayConsumer(part -> part.ifPresent(content::writeBytes)));
        } catch (URISyntaxException | IllegalArgumentException e) {
            throw new IOException("not a valid URL; percent-encode special characters");
        }
        try {
            int status = await(response, content, patience).statusCode();
            if (status != HttpURLConnection.HTTP_OK) {
                throw new IOException("HTTP status " + status);
            }
            return content.toByteArray();
        } catch (ExecutionException e) {
            throw new IOException(Objects.requireNonNullElse(Objects.requireNonNull(e.getCause()).getMessage(), "no connection")
                    .replaceAll("\\S*://\\S*", "the address"));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        } finally {
            response.cancel(true);
        }
    }

    private static HttpResponse<Void> await(CompletableFuture<HttpResponse<Void>> response, ByteArrayOutputStream content,
            Duration patience) throws IOException, ExecutionException, InterruptedException {
        while (true) {
            int before = content.size();
            try {
                return response.get(patience.toMillis(), TimeUnit.MILLISECONDS);
            } catch (TimeoutException e) {
                if (content.size() == before) {
                    throw new IOException("the server sent nothing for " + patience.toSeconds() + " s", e);
                }
            }
        }
    }

    /** Answers only the server of the address, and none to which it redirects. */
    private static final class Login extends Authenticator {
        private final URI address;

        Login(URI address) {
            this.address = address;
        }

        @Override
        protected @Nullable PasswordAuthentication getPasswordAuthentication() {
            if (getRequestorType() != RequestorType.SERVER || !getRequestingURL().getHost().equalsIgnoreCase(address.getHost())
                    || getRequestingURL().getPort() != address.getPort()) {
                return null;
            }
            String[] parts = address.getUserInfo().split(":", 2);
            return new PasswordAuthentication(parts[0], (parts.length > 1 ? parts[1] : "").toCharArray());
        }
    }
}

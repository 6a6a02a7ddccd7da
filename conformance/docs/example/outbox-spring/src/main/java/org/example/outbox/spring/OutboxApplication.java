package org.example.outbox.spring;

import org.jspecify.annotations.NullMarked;
import org.springframework.boot.autoconfigure.SpringBootApplication;

/** Lets Spring Boot configure the database and its transactions. */
@NullMarked
@SpringBootApplication
public class OutboxApplication {
}

<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>io.holdfast</groupId>
  <artifactId>holdfast</artifactId>
  <version>0.5.0</version>
  <packaging>pom</packaging>
  <name>Holdfast</name>
  <description>KVM virtualization platform whose virtual machines survive any single failure and never have two writers.</description>
  <licenses>
    <license><name>Apache-2.0</name></license>
  </licenses>

  <modules>
    <module>testkit</module>
    <module>core</module>
    <module>replay</module>
    <module>protocol</module>
    <module>api</module>
    <module>agent</module>
    <module>manager</module>
    <module>supervisor</module>
    <module>cli</module>
    <module>provider</module>
    <module>simulator</module>
    <module>bench</module>
    <module>lab</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-11-23T00:00:00Z</project.build.outputTimestamp>
    <maven.compiler.release>25</maven.compiler.release>
    <grpc.version>1.85.1</grpc.version>
    <protobuf.version>4.36.2</protobuf.version>
    <junit.version>6.1.3</junit.version>
    <assertj.version>3.27.7</assertj.version>
    <awaitility.version>4.3.0</awaitility.version>
    <archunit.version>1.5.0</archunit.version>
    <picocli.version>4.7.7</picocli.version>
    <commonmark.version>0.29.0</commonmark.version>
    <jmh.version>1.37</jmh.version>
    <ortools.version>9.15.6755</ortools.version>
    <errorprone.version>2.52.0</errorprone.version>
    <!-- Warnings fail no build, and cost two fifths of its time. To see them: -Derrorprone.warnings=-XepDisableWarningsInGeneratedCode -->
    <errorprone.warnings>-XepDisableAllWarnings</errorprone.warnings>
    <nullaway.version>0.14.3</nullaway.version>
    <jspecify.version>1.0.0</jspecify.version>
    <recordbuilder.version>52</recordbuilder.version>
    <pcollections.version>4.0.2</pcollections.version>
    <slf4j.version>2.0.18</slf4j.version>
    <jackson.version>2.22.4</jackson.version>
    <surefire.argLine></surefire.argLine>
    <!-- ./holdfast test keeps the reports of its stages apart. -->
    <holdfast.stage>maven</holdfast.stage>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-core</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-replay</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-protocol</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-api</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-agent</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-manager</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-cli</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-simulator</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-lab</artifactId><version>${project.version}</version></dependency>
      <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-testkit</artifactId><version>${project.version}</version><scope>test</scope></dependency>
      <dependency><groupId>io.grpc</groupId><artifactId>grpc-bom</artifactId><version>${grpc.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>com.google.protobuf</groupId><artifactId>protobuf-java</artifactId><version>${protobuf.version}</version></dependency>
      <dependency><groupId>org.junit</groupId><artifactId>junit-bom</artifactId><version>${junit.version}</version><type>pom</type><scope>import</scope></dependency>
      <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><version>${assertj.version}</version></dependency>
      <dependency><groupId>org.awaitility</groupId><artifactId>awaitility</artifactId><version>${awaitility.version}</version></dependency>
      <dependency><groupId>com.tngtech.archunit</groupId><artifactId>archunit</artifactId><version>${archunit.version}</version></dependency>
      <dependency><groupId>info.picocli</groupId><artifactId>picocli</artifactId><version>${picocli.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-core</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>com.fasterxml.jackson.core</groupId><artifactId>jackson-databind</artifactId><version>${jackson.version}</version></dependency>
      <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId><version>${jspecify.version}</version></dependency>
      <dependency><groupId>io.soabase.record-builder</groupId><artifactId>record-builder-core</artifactId><version>${recordbuilder.version}</version><scope>provided</scope></dependency>
      <dependency><groupId>org.pcollections</groupId><artifactId>pcollections</artifactId><version>${pcollections.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-api</artifactId><version>${slf4j.version}</version></dependency>
      <dependency><groupId>org.slf4j</groupId><artifactId>slf4j-simple</artifactId><version>${slf4j.version}</version></dependency>
    </dependencies>
  </dependencyManagement>

  <dependencies>
    <dependency><groupId>org.jspecify</groupId><artifactId>jspecify</artifactId></dependency>
    <dependency><groupId>org.junit.jupiter</groupId><artifactId>junit-jupiter</artifactId><scope>test</scope></dependency>
    <dependency><groupId>org.assertj</groupId><artifactId>assertj-core</artifactId><scope>test</scope></dependency>
  </dependencies>

  <build>
    <pluginManagement>
      <plugins>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-clean-plugin</artifactId><version>3.5.0</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-resources-plugin</artifactId><version>3.4.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId><version>3.14.1</version>
          <configuration>
            <compilerArgs>
              <arg>-Xlint:all,-processing,-serial,-restricted,-classfile</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId><version>3.5.4</version>
          <configuration>
            <!-- Every class that ends in Test is run; an ArchUnit rule fails on a test class of another name, so that none is skipped silently. -->
            <includes><include>**/*Test.java</include></includes>
            <!-- Tests end before the optimizing compiler has earned its time: without it they take half the processor's. -->
            <!-- A full collection stops the managers inside a test for longer than their lease. So the heap has its size from the start, and neither new classes nor new code ask for one. -->
            <argLine>-XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xms768m -Xmx768m -XX:MetaspaceSize=512m -XX:ReservedCodeCacheSize=200m -XX:SweeperThreshold=100 -XX:+UseTransparentHugePages --enable-native-access=ALL-UNNAMED ${surefire.argLine}</argLine>
            <reportsDirectory>${project.build.directory}/surefire-reports/${holdfast.stage}</reportsDirectory>
            <trimStackTrace>false</trimStackTrace>
          </configuration>
        </plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-jar-plugin</artifactId><version>3.4.2</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-install-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-deploy-plugin</artifactId><version>3.1.4</version></plugin>
        <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-site-plugin</artifactId><version>3.21.0</version></plugin>
        <plugin>
          <groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId><version>3.8.1</version>
          <executions>
            <execution>
              <!-- target/lib holds what the module needs at run time; the launcher puts it on the class path. -->
              <id>collect-runtime</id><phase>package</phase><goals><goal>copy-dependencies</goal></goals>
              <configuration><includeScope>runtime</includeScope><outputDirectory>${project.build.directory}/lib</outputDirectory></configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <groupId>io.github.ascopes</groupId><artifactId>protobuf-maven-plugin</artifactId><version>5.1.12</version>
        </plugin>
        <plugin>
          <groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId><version>3.11.0</version>
          <configuration>
            <java>
              <palantirJavaFormat><version>2.103.0</version><formatJavadoc>true</formatJavadoc></palantirJavaFormat>
              <removeUnusedImports/>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId></plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId></plugin>
      <plugin><groupId>com.diffplug.spotless</groupId><artifactId>spotless-maven-plugin</artifactId></plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Error Prone takes longer than the compiler itself. The launcher leaves it out, except in a test run with linters. -->
      <id>lint</id>
      <activation><property><name>!holdfast.lint.skip</name></property></activation>
      <build>
        <pluginManagement>
          <plugins>
            <plugin>
              <groupId>org.apache.maven.plugins</groupId><artifactId>maven-compiler-plugin</artifactId>
              <configuration>
                <compilerArgs combine.children="append">
                  <arg>-XDcompilePolicy=simple</arg>
                  <arg>--should-stop=ifError=FLOW</arg>
                  <arg>-XDaddTypeAnnotationsToSymbol=true</arg>
                  <arg>-Xplugin:ErrorProne ${errorprone.warnings} -XepExcludedPaths:.*/generated-(test-)?sources/.* -Xep:NullAway:ERROR -XepOpt:NullAway:OnlyNullMarked=true</arg>
                </compilerArgs>
                <annotationProcessorPaths>
                  <path><groupId>com.google.errorprone</groupId><artifactId>error_prone_core</artifactId><version>${errorprone.version}</version></path>
                  <path><groupId>com.uber.nullaway</groupId><artifactId>nullaway</artifactId><version>${nullaway.version}</version></path>
                </annotationProcessorPaths>
              </configuration>
            </plugin>
          </plugins>
        </pluginManagement>
      </build>
    </profile>
  </profiles>
</project>

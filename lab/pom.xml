<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent><groupId>io.holdfast</groupId><artifactId>holdfast</artifactId><version>0.2.0</version></parent>
  <artifactId>holdfast-lab</artifactId>
  <dependencies>
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-api</artifactId></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-cli</artifactId></dependency>
    <dependency><groupId>org.postgresql</groupId><artifactId>postgresql</artifactId><version>42.7.15</version><scope>runtime</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <!-- For its templates of the pair's configuration; the supervisor itself is started as a process. -->
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-supervisor</artifactId><version>${project.version}</version></dependency>
    <!-- Started as processes, never called: these only say that they are built first. -->
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-agent</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
    <dependency><groupId>io.holdfast</groupId><artifactId>holdfast-manager</artifactId><version>${project.version}</version><type>pom</type><scope>provided</scope><exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions></dependency>
  </dependencies>
  <build>
    <plugins>
      <!-- End-to-end tests: the launcher runs them alone, after all others. -->
      <plugin>
        <groupId>org.apache.maven.plugins</groupId><artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <excludes>
            <exclude>**/Pair*Test.java</exclude><exclude>**/Installation*Test.java</exclude><exclude>**/ButtonsTest.java</exclude>
            <exclude>**/AgentServiceTest.java</exclude><exclude>**/HaEnableTest.java</exclude><exclude>**/InstalledPairTest.java</exclude>
            <exclude>**/DailyTasksTest.java</exclude><exclude>**/GuestProofsTest.java</exclude><exclude>**/ImportTest.java</exclude>
          </excludes>
          <!-- The real java, inside a lab's own namespaces. -->
          <jvm>${project.basedir}/src/test/lab-jvm/bin/java</jvm>
          <environmentVariables><HOLDFAST_LAB_JAVA_HOME>${java.home}</HOLDFAST_LAB_JAVA_HOME></environmentVariables>
        </configuration>
        <executions>
          <!-- A lab of their own, with two management nodes: two labs can't share namespaces. -->
          <execution>
            <id>pair</id>
            <goals><goal>test</goal></goals>
            <configuration>
              <includes><include>**/Pair*Test.java</include></includes>
              <excludes combine.self="override"/>
              <environmentVariables><HOLDFAST_LAB_LOGS>lab-logs-pair</HOLDFAST_LAB_LOGS></environmentVariables>
            </configuration>
          </execution>
          <!-- A lab with HTTPS and sign-in, whose settings the console's buttons change. -->
          <execution>
            <id>buttons</id>
            <goals><goal>test</goal></goals>
            <configuration>
              <includes><include>**/ButtonsTest.java</include></includes>
              <excludes combine.self="override"/>
              <environmentVariables><HOLDFAST_LAB_LOGS>lab-logs-buttons</HOLDFAST_LAB_LOGS></environmentVariables>
            </configuration>
          </execution>
          <!-- Machines that people set up: no lab of hosts, so that it can run beside the first. -->
          <execution>
            <id>installed</id>
            <goals><goal>test</goal></goals>
            <configuration>
              <includes><include>**/AgentServiceTest.java</include><include>**/HaEnableTest.java</include><include>**/InstalledPairTest.java</include></includes>
              <excludes combine.self="override"/>
              <environmentVariables><HOLDFAST_LAB_LOGS>lab-logs-installed</HOLDFAST_LAB_LOGS></environmentVariables>
            </configuration>
          </execution>
          <!-- These fetch Debian's packages or build a lab of their own, so they begin outside of one. -->
          <execution>
            <id>installation</id>
            <goals><goal>test</goal></goals>
            <configuration>
              <includes><include>**/Installation*Test.java</include><include>**/DailyTasksTest.java</include><include>**/GuestProofsTest.java</include><include>**/ImportTest.java</include></includes>
              <excludes combine.self="override"/>
              <jvm>${java.home}/bin/java</jvm>
              <systemPropertyVariables><holdfast.home>${maven.multiModuleProjectDirectory}</holdfast.home></systemPropertyVariables>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin><groupId>org.apache.maven.plugins</groupId><artifactId>maven-dependency-plugin</artifactId></plugin>
    </plugins>
  </build>
</project>

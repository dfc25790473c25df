# watch.pl PAUSE: tells the lab what a host's kernel and its guests' consoles show. Each line begins with the uptime.
#   says DOMAIN LINE
#   qemu DOMAIN PID START TRAITS   in each scan
#   scanned
use strict;
$| = 1;
my $pause = shift;
my (%logs, %rest);

sub content { open(my $file, '<', shift) or return ''; local $/; return <$file> // '' }
sub uptime { return (split ' ', content('/proc/uptime'))[0] }

sub relay {
  my $path = shift;
  1 while sysread($logs{$path}, $rest{$path}, 65536, length($rest{$path} // ''));
  my @lines = split /\n/, $rest{$path}, -1;
  $rest{$path} = pop(@lines) // '';
  return unless @lines;
  my ($now, $domain) = (uptime(), $path =~ m{([^/]*)-console\.log$});
  print join '', map { "$now says $domain $_\n" } @lines;
}

# Libvirt renames a full log, and begins another one.
sub open_logs {
  for my $path (glob '/var/log/libvirt/qemu/*-console.log') {
    next if $logs{$path} && (stat $logs{$path})[1] == (stat $path)[1];
    relay($path) if $logs{$path};
    open($logs{$path}, '<', $path) or delete $logs{$path};
  }
}

sub scan {
  my ($now, $told) = (uptime(), '');
  opendir(my $all, '/proc');
  for my $pid (grep /^\d/, readdir $all) {
    my ($fields) = content("/proc/$pid/stat") =~ /\(qemu-system[^)]*\) (.*)/ or next;
    my ($group) = content("/proc/$pid/cgroup") =~ /^0::(.*)/m;
    my $frozen = content("/sys/fs/cgroup$group/cgroup.events") =~ /frozen 1/;
    my $line = content("/proc/$pid/cmdline");
    my ($domain) = $line =~ /\0guest=([^,\0]+)/ or next;
    my @traits = ($frozen ? 'frozen' : 'running');
    push @traits, 'incoming' if $line =~ /\0-incoming\0/;
    push @traits, 'kvm' if $line =~ /\0-accel\0kvm/;
    push @traits, 'confined' if content("/proc/$pid/attr/current") =~ /^libvirt-.*enforce/;
    $told .= "$now qemu $domain $pid " . (split ' ', $fields)[19] / 100 . " @traits\n";
  }
  print "$told$now scanned\n";
}

open_logs();
sysseek($_, 0, 2) for values %logs;
while (1) {
  scan();
  open_logs();
  for (1 .. 8) {
    relay($_) for keys %logs;
    select(undef, undef, undef, $pause);
  }
}

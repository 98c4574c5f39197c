#!/usr/bin/env bash
# Makes the packages of what is built and uses them as people do: service, commands, demo city, tools.
# That is the Debian package of this machine; with QINGJIAN_LONG=1 also the RPM and the ARM64 program under qemu, compiled ahead.
set -uo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
. scripts/setup.sh
work=$(mktemp -d)
root=$work/root packages=$work/packages passed=0 failed=0
trap 'kill $(jobs -p) 2>/dev/null; wait; rm -rf "$work"' EXIT
# try WORDS COMMAND...: what the command said is shown when it fails.
try() {
  local words=$1
  shift
  if "$@" >"$work/said" 2>&1; then
    passed=$((passed + 1)); step "$words"
  else
    failed=$((failed + 1)); step "FAILED: $words"; tail -30 "$work/said"
  fi
}
# soon COMMAND...: tries until it succeeds, for five minutes or $patience seconds at most.
soon() { local until=$((SECONDS + ${patience:-300})); until "$@" 2>/dev/null; do [ $SECONDS -lt $until ] || return 1; sleep 0.5; done; }
free() { node -e 'const s=require("net").createServer();s.listen(0,"127.0.0.1",()=>{console.log(s.address().port);s.close()})'; }
unit() { sed -n "s/^$1=//p" "$root/usr/lib/systemd/system/qingjian.service"; }
page() { [[ $(curl -sf "$pages$1") == *"$2"* ]]; }
# A machine without .NET, Node and our settings.
bare() { env -i PATH=/usr/bin:/bin HOME="$work" DOTNET_ROOT=/nowhere "$@"; }

arch=$(dpkg --print-architecture) only=(--ahead)
platform=linux-${arch/amd64/x64}
[ -n "${QINGJIAN_LONG:-}" ] || only=("--arch=$arch" --no-rpm)

soon test -f web/dist/index.html
try "packages are made, and all their native files load on glibc 2.28" scripts/package --built --fast "${only[@]}" "$packages"
[ $failed -eq 0 ] || { echo "0 passed, 1 failed"; exit 1; }
try "the photo decoder as it comes would not" \
  eval "node scripts/native.mjs check src/Qingjian.Host/bin/Release/runtimes/linux-{x64,arm64} >$work/unfit; [ \$(grep -c 'Magick.*needs GLIBC_2.29' $work/unfit) = 2 ]"
mkdir -p "$root/var/lib/dpkg/info" "$root/var/lib/dpkg/updates"
touch "$root/var/lib/dpkg/status"
# systemctl, restorecon and the firewall are stand-ins that note what they are asked.
mkdir "$work/bin"
for tool in systemctl firewall-cmd restorecon; do printf '#!/bin/sh\necho %s "$@" >>%s\n' $tool "$work/asked" >"$work/bin/$tool" && chmod +x "$work/bin/$tool"; done
install_deb() { PATH=$work/bin:$PATH dpkg --root="$root" --log=/dev/null --force-depends --force-not-root --force-script-chrootless -i "$packages"/qingjian_*_"$arch".deb; }
# refuses_processor COMMAND...: it fails and says what to change, where the root reports the processor model qemu64.
refuses_processor() {
  local said code
  mkdir -p "$root/proc" && printf 'flags\t\t: fpu cmov mmx fxsr sse sse2 lm pni cx16 hypervisor lahf_lm\n' >"$root/proc/cpuinfo"
  said=$(DPKG_ROOT=$root "$@" 2>&1)
  code=$?
  cp --remove-destination /proc/cpuinfo "$root/proc"
  echo "$said"
  [ $code -ne 0 ] && [[ $said == *"缺少 popcnt ssse3 sse4_1 sse4_2"*主机直通* ]]
}
try "the Debian package refuses a processor below x86-64-v2, and unpacks nothing" eval 'refuses_processor install_deb && [ ! -e "$root/usr" ]'
try "the Debian package installs into an empty root" install_deb
cp "$work/said" "$work/installed"
try "it says in Chinese what to do next" grep -F 'sudo qingjian setup' "$work/installed"
try "its command refuses that processor too" refuses_processor "$root/usr/bin/qingjian" setup
mkdir -p "$root/run" && touch "$root/run/qingjian-upgrade"
try "a refused upgrade starts the service that the old package has stopped" eval 'refuses_processor install_deb && grep -x "systemctl start qingjian" "$work/asked"'
try "it holds the Chinese manual" diff -r docs/zh "$root/usr/share/doc/qingjian/zh"
try "its photo decoder finds every function" eval "! LD_BIND_NOW=1 LD_PRELOAD=\$(echo $root/usr/lib/qingjian/runtimes/$platform/native/Magick*) /bin/true 2>&1 | grep ."
try "it makes the user of the service" grep '^qingjian:' "$root/etc/passwd"
try "it holds the bill of materials" grep -q pkg:nuget/Npgsql@ "$root/usr/share/doc/qingjian/qingjian.cdx.json"
try "the archive holds the same files" \
  diff <(tar -tzf "$packages"/qingjian-*-"$arch".tar.gz | sort) <(dpkg-deb --fsys-tarfile "$packages"/qingjian_*_"$arch".deb | tar -t | sed 's:^\./::; /^$/d' | sort)
sed "s:^ExecStart=:&$root:" "$root/usr/lib/systemd/system/qingjian.service" >"$work/qingjian.service"
try "it makes the settings of a cluster" bare QINGJIAN_CLUSTER_CONF="$work/cluster.conf" QINGJIAN_DB="$work/none" \
  "$root/usr/bin/qingjian-cluster" settings 127.0.0.11 127.0.0.12 127.0.0.13 "$work/archive"
for program in $(sed -n 's/^ExecStart=\([^ ]*\).*/\1/p' "$root"/usr/lib/systemd/system/*.service); do
  try "$program is a file in a bin folder, as SELinux wants of a service" test "${program%/*}" = /usr/bin -a -x "$root$program" -a ! -L "$root$program"
done
try "systemd understands every line of the unit" eval '! systemd-analyze verify --man=no "$work/qingjian.service" 2>&1 | grep .'

# The service as its unit says. Whoever starts it is called systemd and hears when it is ready; its settings name this root in place of the machine's.
port=$(free) pages=http://127.0.0.1:$port data=$root$(unit WorkingDirectory)
sed -i "s|/var/lib/qingjian|$data|; s|http://127.0.0.1:8080|$pages|; s|^{|{ \"Gateway\": { \"Address\": \"127.0.0.1\", \"Port\": $(free) },|" "$root/etc/qingjian/appsettings.json"
mkdir -p "$data" "$root/run/$(unit RuntimeDirectory)"
perl -MSocket -e 'socket(my $s, AF_UNIX, SOCK_DGRAM, 0); bind($s, sockaddr_un($ARGV[0])) or die; $| = 1; print "$m\n" while defined recv($s, $m, 4096, 0)' \
  "$work/notify" >"$work/notified" &
cp /bin/sh "$work/systemd"
bare NOTIFY_SOCKET="$work/notify" RUNTIME_DIRECTORY="$root/run/$(unit RuntimeDirectory)" \
  "$work/systemd" -c 'cd "$0"; "$1" & echo $! >"$2"; wait $!' "$data" "$root$(unit ExecStart)" "$work/pid" >"$work/service" 2>&1 &
service=$!
try "the service tells systemd that it is ready" soon grep READY=1 "$work/notified"
try "it is healthy" page /health/ready '"status":"healthy"'
try "it lives" page /health/live healthy
try "it serves the office and the public site" eval "page /sign-in '<form' && page /inbox '<div id=' && page /public '<div id='"
try "it serves the description of the interface that the build wrote" eval "curl -sf $pages/openapi/v1.json | cmp - web/src/api/openapi.json"
try "it serves that of the stable interface too" eval "curl -sf $pages/openapi/stable.json | cmp - web/src/api/openapi_stable.json"
try "it knows no other health page" eval "! curl -sf $pages/health/nonsense"
qingjian() { bare PATH="$work/bin:/usr/bin:/bin" "$root/usr/bin/qingjian" "$@"; }
first_administrator() {
  local code
  code=$(qingjian address | sed -nE "s|^首次使用：请打开 $pages/setup\?code=(\w+) .*|\1|p")
  curl -sSf "$pages/api/setup" -H 'X-Requested-With: qingjian' -H 'Content-Type: application/json' \
    -d "{\"code\":\"$code\",\"name\":\"周某\",\"userName\":\"zhoumou\",\"password\":\"Qj-$RANDOM-shan-shui-$RANDOM\"}"
}
try "one command tells the link that creates the first administrator" first_administrator
try "after that it tells the address alone" soon eval '[[ $(qingjian address) == *"网页地址：$pages"* && $(qingjian address) != *code=* ]]'
try "it has backed itself up without being asked" soon compgen -G "$root/var/lib/qingjian-backup/auto/points/0*"
try "without a key the command makes no plain copy by itself" eval '! qingjian backup "$work/copy" && [ ! -e "$work/copy" ]'
try "a running house is backed up by one command" bare "$root/usr/bin/qingjian" backup "$work/copy" --plain
try "a running house is checked by one command" bare "$root/usr/bin/qingjian" check
try "so is its backup" bare "$root/usr/bin/qingjian" check "$work/copy"
try "its upgrade can be undone" bare "$root/usr/bin/qingjian" can-undo
kill "$(cat "$work/pid")"
try "the service stops in order" wait "$service"
try "the backup that nobody asked for is restored without a key" qingjian restore "$root/var/lib/qingjian-backup" --Storage:Folder="$work/restored"
try "one command declares it the real system" qingjian confirm-restore --Storage:Folder="$work/restored"
[ $failed -eq 0 ] || tail -50 "$work/service"

# set_up ANSWERS: on the settings as they are shipped; says what they are then, and what was asked of the machine.
set_up() {
  cp scripts/debian/appsettings.json "$root/etc/qingjian/" && : >"$work/asked" && printf "$1" | qingjian setup >/dev/null || return
  node -p 'const { Urls, Https } = require(process.argv[1]); [Urls, Https?.Name].join(" ")' "$root/etc/qingjian/appsettings.json"
  grep -oE 'permanent --add-port=[0-9]+|enable qingjian|[a-z]*start qingjian' "$work/asked" | sed 's/.*=//'
}
cp "$root/etc/qingjian/appsettings.json" "$work/settings"
try "setup opens the pages to the office when it is told so, and asks again for a name that will not do" \
  test "$(set_up 'y\n10.0.0.5\nzhifa.example.cn\n' | xargs)" = "http://0.0.0.0:8080 zhifa.example.cn 8080 9212 enable qingjian restart qingjian"
try "it opens nothing where nobody answers" test "$(set_up '' | xargs)" = "http://127.0.0.1:8080 enable qingjian start qingjian"
try "Enter leaves an installation that has data as it is" test "$(set_up '\n' | xargs)" = "http://127.0.0.1:8080 enable qingjian start qingjian"
mv "$root/var/lib/qingjian" "$work/kept-data"
try "Enter opens a new installation" test "$(set_up '\n\n' | xargs)" = "http://0.0.0.0:8080 8080 9212 enable qingjian restart qingjian"
mv "$work/kept-data" "$root/var/lib/qingjian"
# switch_named MODE STATE: the switch for nginx that setup names, where stand-ins report that mode of SELinux and that state of its switches.
switch_named() {
  printf '#!/bin/sh\necho %s\n' "$1" >"$work/bin/getenforce"
  printf '#!/bin/sh\necho "$1 --> %s"\n' "$2" >"$work/bin/getsebool"
  chmod +x "$work"/bin/get*
  qingjian setup </dev/null | sed -n 's/.*setsebool -P //p' || echo failed
}
try "under SELinux it names the switch for nginx" test "$(switch_named Enforcing off)" = "httpd_can_network_relay on"
try "and restores the labels" grep '^restorecon .*usr/bin/qingjian ' "$work/asked"
try "it names none that is on or not needed" test -z "$(switch_named Enforcing on)$(switch_named Permissive off)"
cp "$work/settings" "$root/etc/qingjian/appsettings.json"
try "it names the wider switch for another port" test "$(switch_named Enforcing off)" = "httpd_can_network_connect on"
try "it leaves alone what the bureau has set" eval 'echo | qingjian setup && cmp "$work/settings" "$root/etc/qingjian/appsettings.json"'

# What the bureau set for its own house does not hold for the demo city.
port=$(free)
bare QINGJIAN_Storage__SealingKeys="$work/sealing" QINGJIAN_Https__Enabled=true QINGJIAN_Https__Address=127.0.0.1 \
  sh -c 'echo $$ >"$0"; exec "$@"' "$work/demo-pid" "$root/usr/bin/qingjian" demo --Urls="http://127.0.0.1:$port" --Gateway:Port="$(free)" --Demo:HistoryDays=0 >"$work/demo" 2>&1 &
# Its loggers begin when its past weeks have been played.
patience=600 try "the demo city lives by one command: its loggers are answered" soon grep -E 'answered [1-9]' "$work/.local/share/qingjian-demo/simulator.log"
try "it shares no keys with the house and serves no phones" test ! -e "$work/sealing" -a ! -e "$work/.local/share/qingjian-demo/keys/tls"
[ $failed -eq 0 ] || tail -50 "$work/demo"
kill "$(cat "$work/demo-pid")"

for tool in qj-verify qj-simulator; do
  try "$tool installs as a tool" env NUGET_PACKAGES="$work/nuget" dotnet tool install "$tool" --tool-path "$work/tools" --source "$packages"
done
try "qj-verify finds the backup intact" "$work/tools/qj-verify" "$work/copy"
mkdir "$work/alone" && cp "$packages/qj-verify-$platform" "$work/alone/qj-verify"
try "as one file it checks a bundle in an empty environment" env -i "$work/alone/qj-verify" tests/Qingjian.Tests/Evidence/testdata/bundle.zip
try "qj-simulator says what it can" "$work/tools/qj-simulator" --help
for library in Hj212 Evidence; do
  try "Qingjian.$library brings its readme and documentation" eval "grep -qa README.md $packages/Qingjian.$library.*.nupkg && grep -qa Qingjian.$library.xml $packages/Qingjian.$library.*.nupkg"
done
[ -z "${QINGJIAN_LONG:-}" ] || . scripts/install-test-long.sh
echo "$passed passed, $failed failed"
[ $failed -eq 0 ]

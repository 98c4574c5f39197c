# The end of scripts/install-test.sh under ./test --long: the RPMs, and the ARM64 program.
for pair in amd64:x86_64 arm64:aarch64; do
  rpm=$(echo "$packages"/qingjian-*."${pair#*:}".rpm)
  try "the RPM for ${pair#*:} says so" test "$(rpm -qp --qf '%{ARCH}' "$rpm")" = "${pair#*:}"
  try "it holds the files of the archive" \
    diff <(tar -tzf "$packages"/qingjian-*-"${pair%:*}".tar.gz | grep -v '/$' | sort) <(rpm -qp --qf '[%{FILEMODES:perms} %{FILENAMES}\n]' "$rpm" | sed -n 's:^[^d][^ ]* /::p' | sort)
done
# rpm would run its scripts inside the root, which has no shell: they are run from outside, as dpkg does above.
arm=$work/arm
script() { rpm -qp --qf "%{$1}" "$rpm" | DPKG_ROOT=$arm sh -s "$2"; }
try "the RPM for ARM64 installs into an empty root" rpm --root "$arm" --ignorearch --nodeps --noscripts -i "$rpm"
try "its script says what to do next, and makes the user" eval 'script POSTIN 1 | grep -F "sudo qingjian setup" && grep ^qingjian: "$arm/etc/passwd"'
try "its script refuses a processor below x86-64-v2" refuses_processor sh -c "$(rpm -qp --qf '%{PREIN}' "$rpm")" sh 2
try "an upgrade and a removal go through without that" eval 'said=$(script PREIN 2 && script POSTIN 2 && script PREUN 1 && script PREUN 0) && [ -z "$said" ]'

# Debian's libraries for ARM64, fetched and unpacked apart from those of this machine.
system=$PWD/.run/arm64-libraries
fetch_system() {
  local apt=(apt-get -qq -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o "Dir::State=$work/apt" -o "Dir::Cache=$work/apt" -o Dir::State::status=/dev/null) package
  mkdir -p "$work/apt/lists/partial" "$system.new" && "${apt[@]}" update && (cd "$work/apt" && "${apt[@]}" download libc6 libgcc-s1 libstdc++6 libssl3) || return
  for package in "$work"/apt/*.deb; do dpkg-deb -x "$package" "$system.new" || return; done
  mv "$system.new" "$system"
}
[ -d "$system" ] || try "libraries for ARM64 are fetched" fetch_system
emulated=(env -i DOTNET_EnableWriteXorExecute=0 DOTNET_TieredPGO=0 "$(command -v qemu-aarch64-static)" -L "$system")
try "qj-verify for ARM64 checks a bundle" "${emulated[@]}" "$packages/qj-verify-linux-arm64" tests/Qingjian.Tests/Evidence/testdata/bundle.zip
pages=http://127.0.0.1:$(free) gateway=$(free) patience=1800
"${emulated[@]}" "$arm/usr/lib/qingjian/Qingjian.Host" --Urls="$pages" --Gateway:Address=127.0.0.1 --Gateway:Port="$gateway" --Gateway:MostPerAddress=20000 \
  --Storage:Folder="$work/arm-data" --Demo:Enabled=true --Schedule:Enabled=false >"$work/arm.log" 2>&1 &
emulator=$!
try "the ARM64 program starts" eval "soon eval '! kill -0 $emulator || page /health/live healthy' && page /sign-in '<form'"
if kill -0 $emulator; then
  bare sh -c 'echo $$ >"$0"; exec "$@"' "$work/loggers-pid" "$root/usr/bin/qj-simulator" city --port "$gateway" >"$work/loggers" 2>&1 &
  try "it answers packets" soon grep -E 'answered [1-9]' "$work/loggers"
  kill "$(cat "$work/loggers-pid")" $emulator
fi
[ $failed -eq 0 ] || tail -50 "$work/arm.log"

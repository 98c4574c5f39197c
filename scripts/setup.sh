# Shared by ./run and ./test: what must be there, and building what changed.
started=$SECONDS
step() { printf '[%3ds] %s\n' $((SECONDS - started)) "$*"; }

need_dotnet() {
  local version needed=11
  # Beside global.json a dotnet without that SDK gives an error instead of its version.
  version=$(dotnet --version 2>/dev/null || (cd / && dotnet --version 2>/dev/null) || true)
  case "$version" in
    "$needed".*) ;;
    "") echo "需要 .NET $needed SDK，没有找到 dotnet。请安装后再试。 (.NET $needed SDK is needed; dotnet was not found.)" >&2; exit 2 ;;
    *) echo "需要 .NET $needed SDK，现在是 $version。请安装 .NET $needed SDK。 (.NET $needed SDK is needed; this is $version.)" >&2; exit 2 ;;
  esac
  export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1
}

need_node() {
  local version needed=26
  version=$(node --version 2>/dev/null || true)
  [[ $version =~ ^v([0-9]+) ]] ||
    { echo "需要 Node.js $needed，没有找到 node。请安装后再试。 (Node.js $needed is needed; node was not found.)" >&2; exit 2; }
  [ "${BASH_REMATCH[1]}" -ge $needed ] ||
    { echo "需要 Node.js $needed 以上，现在是 $version。请更新。 (Node.js $needed or newer is needed; this is $version.)" >&2; exit 2; }
  command -v npm >/dev/null || { echo "没有找到 npm。请安装带有 npm 的 Node.js。 (npm is needed; install a Node.js that brings it.)" >&2; exit 2; }
}

# The folder of PostgreSQL's programs: the one on the PATH, else the system's oldest from version 15 on. Fails where there is none.
postgres_bin() {
  local found
  for found in $(command -v initdb) /usr/lib/postgresql/{15..99}/bin/initdb; do
    [ ! -x "$found" ] || { dirname "$(realpath "$found")"; return; }
  done
  return 1
}

patroni_packages=(patroni python3-etcd etcd-server etcd-client pgbackrest jq)
has_patroni() { type patroni etcd etcdctl pgbackrest jq >/dev/null 2>&1; }

# What the unit of systemd sets for the program.
as_the_service() { export $(sed -n 's/^Environment=//p' scripts/debian/qingjian.service); }

# Compiler and build live for minutes and make gigabytes of short-lived objects. These settings take a fifth off their time.
for_compiler() {
  DOTNET_TieredPGO=0 DOTNET_gcServer=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=0x10000000 DOTNET_EnableWriteXorExecute=0 "$@"
}

# build_server [SOLUTION]: the program and the simulator, or all projects of a solution. Each is shown when it is compiled.
build_server() {
  local solution=${1:-scripts/program.slnf}
  step "Building the server"
  for_compiler dotnet build "$solution" -c Release -v m -tl:off 2>&1 | node scripts/build-progress.mjs "$solution" $((SECONDS - started))
}

fetch_pages() {
  # npm writes the first at the end of each installation, also of one by hand.
  if [ ! web/node_modules/.package-lock.json -nt web/package-lock.json ]; then
    step "Fetching the pages' packages"
    # They are not needed before the server is built, so they give way to the compiler.
    (cd web && quietly nice npm ci --no-audit --no-fund)
  fi
}

# Writes web/src/api/openapi.json from the built server. The pages take their types, forms and lists from it.
describe_interface() { quietly for_compiler dotnet msbuild src/Qingjian.Host -t:GenerateOpenApiDocuments -p:Configuration=Release; }

build_pages() {
  fetch_pages
  describe_interface
  if [ ! -f web/dist/index.html ] || [ -n "$(find web -newer web/dist/index.html -type f -not -path 'web/node_modules/*' -not -path 'web/dist/*' -not -path 'web/tests/*' -print -quit)" ] ||
    # The manual is part of the pages; its folder shows a page that was removed.
    [ -n "$(find docs/zh docs/images -newer web/dist/index.html -print -quit)" ]; then
    step "Building the pages"
    (cd web && quietly npm run build)
  fi
}

# beside COMMAND...: starts it in the background as a group of its own, which stop_beside ends with all its children.
besides=()
beside() {
  set -m
  "$@" </dev/null &
  set +m
  besides+=("-$!")
}
stop_beside() { [ ${#besides[@]} -eq 0 ] || kill -- "${besides[@]}" 2>/dev/null || true; }

# Runs a step without its chatter; when it fails, all of it is shown.
quietly() {
  local log
  log=$(mktemp)
  if ! "$@" >"$log" 2>&1; then
    cat "$log" >&2
    rm -f "$log"
    echo "失败：$*" >&2
    exit 1
  fi
  rm -f "$log"
}

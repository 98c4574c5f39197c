// The parts into which the tests are divided. CI takes those that fit into its time, and ./test --long takes them all.
//   run       the shell command of CI, with the functions of suites.sh; a part without one belongs to the long run alone
//   long      the command at full size, where it is another; it runs with QINGJIAN_LONG=1, and has to end within 40 minutes
//   minutes   what `run` usually takes on two cores
//   touches   the files after whose change CI runs the part first
//   always    CI runs it whatever the time
import { readdirSync } from 'node:fs'
import { people } from '../web/tests/browser/people.mjs'

// A method that is marked quick in a class that is not runs quickly on SQLite alone. On PostgreSQL it stays with its class.
const full = 'run=full&(run!=quick|FullyQualifiedName~Postgres)'

/** The .NET tests of the quick run by their trait "run": those without one, and those that are marked quick. */
export const quick = 'run!=retold&run!=long&run!=sweep&(run!=full|(run=quick&FullyQualifiedName!~Postgres))'
export const notQuick = `run=retold|run=long|run=sweep|(${full})`
export const quickWalk = 'opening.walk.mjs'

const named = words => `(${words.map(word => `FullyQualifiedName~${word}`).join('|')})`
const notNamed = words => words.map(word => `FullyQualifiedName!~${word}`).join('&')
const inTests = folders => folders.map(folder => `Qingjian.Tests.${folder}.`)

// These judge what all other tests of their process have done, so they go with each part.
const judges = ['.OneRecordPerActTests.', '.SameAnswerTests.', '.SentTwiceTests.', '.DutyEnforcementTests.']
const server = (name, filter) => `tests ${name} Qingjian.Tests --filter '(${filter})|${named(judges)}'`
const system = (name, filter) => `tests ${name} Qingjian.SystemTests --filter '${filter}'`

/** Server tests that take too long at full size to stay in the part of their folder: name, what they do, words of their names. */
const campaigns = [
  ['any-order', 'marks and readings in random order', ['.AnyOrderOn']],
  ['late-data', 'late and corrected readings', ['.LateDataOn']],
  ['disorder', 'a million repeated, shuffled and split packets', ['.Faults.DisorderOn']],
  ['torn-and-cut', 'torn writes, a database that is cut off, and changed bits', ['.Faults.Torn', '.Faults.DatabaseCut', '.Host.Tampering.']],
  ['bad-input', 'malformed bodies, uploads and mutated files', ['.Abuse.HostileBody', '.Abuse.HostileUpload', '.Abuse.MutatedInput']],
  ['whole-quarter', 'a county through a quarter, and a month of its entering elsewhere', ['.Matters.WholeQuarter.', '.WholeDrawQuarter', '.CountyMonth']],
  ['random-walk', 'cases played at random and held against the statutes', ['.Cases.RandomWalk.']],
  ['format-3', 'every answer of format 3, on both stores', ['.Released.Format3']],
  ['format-4', 'every answer of format 4, on both stores', ['.Released.Format4']],
]
const noCampaign = notNamed(campaigns.flatMap(([, , words]) => words))

/** The folders of tests/Qingjian.Tests: name, folders, minutes, minutes of the copies on PostgreSQL, further files that touch them. */
const folders = [
  ['cases', ['Cases'], 12, 12, /^law\//],
  ['matters', ['Matters'], 3, 4],
  ['monitoring', ['Monitoring'], 3, 4, /^law\/|^src\/Qingjian\.(Judgement|Hj212)\//],
  ['registry', ['Registry'], 2.5, 3],
  ['platform', ['Platform'], 3.5, 3],
  ['other-projects', ['Insight', 'Staff', 'Ambient', 'Exchange'], 2, 3],
  ['host', ['Host', 'Simulator'], 3.5, 4, /^src\/Qingjian\.Platform\/Core\/Storage\//],
  ['released', ['Released'], 4, undefined, /\/Migrations\/|^tests\/released\//],
]

const ofFolders = folders.flatMap(([name, names, minutes, retoldMinutes, further]) => {
  const here = named(inTests(names))
  const own = `^(src/Qingjian\\.|tests/Qingjian\\.Tests/)(${names.join('|')})/`
  const onSqlite = {
    name,
    what: `the server tests in ${names.join(', ')}`,
    run: server(name, `${here}&${full}&run!=retold&run!=long`),
    long: server(name, `${here}&run!=retold&run!=sweep&${noCampaign}`),
    minutes,
    touches: new RegExp(further ? `${own}|${further.source}` : own),
  }
  const retold = {
    name: `${name}-postgres`,
    what: 'their copies on PostgreSQL',
    run: server(`${name}-postgres`, `${here}&run=retold&run!=long`),
    long: server(`${name}-postgres`, `${here}&run=retold&${noCampaign}`),
    minutes: retoldMinutes,
    touches: new RegExp(`${own}.*\\.sql$`),
  }
  return retoldMinutes ? [onSqlite, retold] : [onSqlite]
})

/** The same for tests/Qingjian.SystemTests. */
const systemCampaigns = [
  ['kills', 'the program is killed 200 times amid packets', ['doubled_by_kills']],
  ['stops', 'orderly stops, and answers before the disk has synced', ['doubled_by_orderly_stops', '.OrderlyStopTests.', '.AnswerAfterSyncTests.']],
  ['patroni', 'the primary dies under Patroni; restores from its archive', ['.AutomaticFailOverTests.', '.PatroniArchiveTests.', '.PatroniSetUpTests.']],
  ['backup', '5 GB are backed up under load and restored', ['.BackupTests.']],
  ['upgrade', 'killed migrations and moves', ['.UpgradeTests.']],
  ['disk-and-clients', 'a full disk; 10,000 hostile connections', ['.DiskFullTests.', '.HostileClientsTests.']],
  ['soak', 'steady load for --soak-minutes', ['.SoakTests.']],
]

/** What runs on the oldest PostgreSQL too: the contracts of the stores, and the tests of what else is written in SQL by hand. */
const onOldestPostgres = [
  '.PostgresRawStoreTests.', '.PostgresReadingStoreTests.', '.PostgresAssemblePartsTests.', '.PostgresGatewayHttpTests.',
  // PostgresLockTests is left out, because the build of conda-forge lacks tcp_user_timeout.
  '.PostgresVersionTests.', '.MigrationTests.', '.PooledSessionTests.', '.RetryReadsTests.', '.StoredTextOnPostgres.',
  '.SearchOnPostgres.', '.ListFiltersOnPostgres.', '.ListSweepOnPostgres.', '.ExchangeOnPostgres.', '.CrossCheckOnPostgres.', '.QueuedJobOnPostgres.',
  '.SequencerOnPostgres.', '.MainLineOnPostgres.', '.ScheduledBackupsOnPostgres.', '.MovedMonthsTests.', '.ReleasedDataMoved.',
]

/** Browser tests by file: name, files, minutes if CI runs them, what touches them. A file that is named nowhere joins "walks-office". */
const walkGroups = [
  ['journeys', ['data-line', 'uploads'], 5, /^web\/src\/(ui|frame|features\/monitoring)\//],
  ['phone', ['field'], 5, /^web\/src\/field\/|\/Mobile\//],
  ['four-matters', ['four-matters'], 10, /^web\/src\/features\/(cases|matters)\//],
  ['laws', ['laws'], 3, /^web\/src\/features\/cases\/laws\//],
  ['accessibility', ['accessibility'], 2, /^web\/src\/(ui|frame|styles|public)\//],
  ['walks-phone', ['clean-visit', 'found', 'on-the-spot', 'sample']],
  ['phone-campaign', ['field-campaign']],
  ['walks-video', ['cameras', 'video-call']],
  ['walks-ambient', ['ambient-quality', 'forecasts', 'laboratory', 'open-data', 'sites', 'tracing']],
  ['walks-staff', ['equipment', 'officers', 'oversight', 'practice', 'training']],
  ['walks-frame', ['frame', 'lists', 'old-browsers', 'public', 'search']],
  ['hostile-text', ['hostile-text']],
  ['demo', ['demo']],
]
const walkFiles = readdirSync(new URL('../web/tests/browser', import.meta.url)).filter(file => file.endsWith('.walk.mjs')).map(file => file.split('.')[0])
const placed = ['opening', 'pages', ...walkGroups.flatMap(([, files]) => files)]

const ofWalks = [...walkGroups, ['walks-office', walkFiles.filter(file => !placed.includes(file))], ['opening', ['opening']]].map(([name, files, minutes, touches]) => ({
  name,
  what: `in the browser: ${files.join(', ')}`,
  [minutes ? 'run' : 'long']: `walks ${name} ${files.map(file => `${file}.walk.mjs`).join(' ')}`,
  minutes,
  touches,
}))

export const parts = [
  { name: 'checks', what: 'analyzers, formatter, linter, type check, licences', run: 'checks', minutes: 8, always: true },
  {
    name: 'sweeps',
    what: 'access and secrecy of every route',
    run: server('sweeps', 'run=sweep&run!=retold&run!=long'),
    long: server('sweeps', `run=sweep&run!=retold&${noCampaign}`),
    minutes: 3,
    always: true,
  },
  {
    name: 'libraries',
    what: 'the libraries, other pure code, the units of the pages, and these scripts',
    long: `${server('libraries', notNamed(inTests(folders.flatMap(([, names]) => names))))}; tests hj212 Qingjian.Hj212.Tests; units`,
  },
  ...ofFolders,
  {
    name: 'system',
    what: 'the real program; in CI once each: kill, backup, upgrade',
    run: system('system', 'run=full&run!=long'),
    long: system('system', notNamed(systemCampaigns.flatMap(([, , words]) => words))),
    minutes: 6,
    touches: /^src\/Qingjian\.(Host|Monitoring\/Line|Platform\/(Core\/Storage|Operations\/Cluster))\/|^tests\/Qingjian\.SystemTests\/|^scripts\/debian\//,
  },
  {
    name: 'install',
    what: 'the packages are made, installed and used',
    run: 'suite install scripts/install-test.sh',
    minutes: 3,
    touches: /^scripts\/(debian\/|rpm\/|package|verifier|install-test)|\.(props|csproj)$|^src\/Qingjian\.(Hj212|Evidence)\//,
  },
  ...ofWalks,
  ...campaigns.map(([name, what, words]) => ({ name, what, long: server(name, named(words)) })),
  ...systemCampaigns.map(([name, what, words]) => ({ name, what, long: system(name, named(words)) })),
  { name: 'postgres-12', what: 'stores, lists, backups and a move on PostgreSQL 12', long: `on_postgres_12 ${server('postgres-12', named(onOldestPostgres))}` },
  { name: 'cluster', what: 'three browser tests against four programs behind nginx', long: 'QINGJIAN_CLUSTER=1 walks cluster data-line four-matters uploads' },
  ...people.map(name => ({ name: `pages-${name}`, what: `every page of ${name} in three sizes`, long: `walks pages-${name} 'the pages of ${name} in'` })),
]

// The time of every command that --help lists, on the released data of format 4 or on a data folder, which the commands change. Linux only.
//   node bench/commands.mjs [FOLDER]
// With QINGJIAN_POSTGRES (a connection to an empty database) the data are moved there at the end, and the commands that read them are timed again.
import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, mkdirSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { env, freePort, inProject, whileRunning } from './start/program.mjs'

const program = inProject('src/Qingjian.Host/bin/Release/Qingjian.Host')
const work = mkdtempSync(join(tmpdir(), 'qingjian-commands-'))
const [folder = join(work, 'data')] = process.argv.slice(2)
const postgres = process.env.QINGJIAN_POSTGRES
const today = Temporal.Now.plainDateISO('Asia/Shanghai').toString()
const rows = []

function time(store, ...words) {
  const began = performance.now()
  const { status, stderr } = spawnSync(program, words, { env, encoding: 'utf8' })
  rows.push({ command: words[0], store, seconds: Number(((performance.now() - began) / 1000).toFixed(1)), status, said: stderr.trim().slice(0, 30) })
}

function timeOnData(store, ...settings) {
  const [own, backup] = [[`--Storage:Folder=${folder}`, ...settings], join(work, `backup-${store}`)]
  time(store, 'check', ...own)
  time(store, 'can-undo', ...own)
  time(store, 'confirm-date', today, ...own)
  time(store, 'reset-factor', 'anquan', ...own)
  time(store, 'backup', backup, '--plain', ...own)
  time(`a backup of ${store}`, 'check', backup)
  return backup
}

try {
  if (folder.startsWith(work)) {
    mkdirSync(folder)
    execFileSync('tar', ['-xzf', inProject('tests/released/4/sqlite.tar.gz'), '-C', folder])
  }
  // The commands need data that this version has opened.
  const serving = [`--Storage:Folder=${folder}`, '--Gateway:Address=127.0.0.1', `--Gateway:Port=${await freePort()}`, '--Schedule:Enabled=false']
  await whileRunning(program, [...serving, '--Demo:Enabled=true'], (run) => run.secondsUntil(() => fetch(`${run.origin}/health/ready`).then(({ ok }) => ok)))
  time('', 'new-key', join(work, 'master.key'))
  time('', 'new-backup-key', join(work, 'backup.key'))
  const [backup, restored] = [timeOnData('SQLite'), `--Storage:Folder=${join(work, 'restored')}`]
  time('SQLite', 'drill', backup, `--Storage:Folder=${folder}`)
  time('SQLite', 'restore', backup, restored)
  time('SQLite', 'confirm-restore', restored)
  if (postgres) {
    time('SQLite', 'move', '--to', postgres, `--Storage:Folder=${folder}`)
    timeOnData('PostgreSQL', '--Storage:Kind=Postgres', `--Storage:ConnectionString=${postgres}`)
  }
  console.table(rows)
  const listed = execFileSync(program, ['--help'], { env, encoding: 'utf8' }).split('\n\n')[1].match(/^[a-z][a-z-]+/gm)
  console.log(`Not timed: ${[...new Set(listed).difference(new Set(rows.map((row) => row.command)))].join(', ')}`)
} finally {
  rmSync(work, { recursive: true, force: true })
}

<script setup lang="ts">
import { computed } from 'vue'
import { call } from '@/api/client'
import { words } from '@/api/words'
import { useMenuChoices } from '@/frame/menuChoices'
import PageTitle from '@/frame/PageTitle.vue'
import LoadState from '@/ui/LoadState.vue'
import EmptyState from '@/ui/EmptyState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { dateText, minuteText, plainText, shortText, sizeText, spanText, today } from '@/ui/format'
import BackupDrills from './BackupDrills.vue'
import BackupProgress from './BackupProgress.vue'
import { useBackups } from './useBackups'

const DAYS = 30
const load = useBackups()
const backups = computed(() => load.data.value?.backups ?? [])

/** The last 30 days, each with the state of its newest backup. */
const days = computed(() => Array.from({ length: DAYS }, (_, at) => today(at + 1 - DAYS)).map(day => {
  const newestBackup = backups.value.find(backup => dateText(backup.at) === day)
  return { day, look: newestBackup ? words.BackupState[newestBackup.state] : { word: '暂无备份', tone: 'plain' } }
}))

async function runAndReload(work: () => Promise<unknown>, successText: string) {
  await perform(work, successText)
  await load.reload()
}

async function confirmRestore() {
  const text = '确认后，本系统开始接收数据、发送消息、编号和备份，且不能改回只读。原系统必须已停用，否则两套系统会重复编号、重复发送。'
  if (await confirmAction(text, '启用')) await runAndReload(() => call('POST', '/api/backups/confirm-restore'), '已确认为正式系统')
}
const menu = useMenuChoices()
const firstAdvice = computed(() => menu.whole && !load.data.value?.folder && !backups.value.length && '尚未设置备份目录，磁盘损坏时数据无法找回。请先点击“设置备份”，再进行首次备份。')
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="in-column">
        <section v-if="data.restoredFrom" class="card">
          <header>
            <h2 class="gap-below">只读副本</h2>
            <el-button v-if="menu.whole" type="primary" @click="confirmRestore">确认为正式系统</el-button>
          </header>
          <p>本系统从备份恢复，数据截至 {{ shortText(data.restoredFrom) }}。确认前仅可查看：不接收数据，不发送消息，不编号，也不备份。</p>
        </section>
        <section class="card">
          <header>
            <PageTitle><StateTag v-bind="words.HealthLevel[data.health.state]" /></PageTitle>
            <span v-if="!menu.whole" class="hint">备份由上级的系统管理员办理</span>
            <el-button v-else-if="data.folder || data.doing" type="primary" :loading="Boolean(data.doing)" :disabled="Boolean(data.restoredFrom)"
              @click="runAndReload(() => call('POST', '/api/backups'), '已开始备份')">
              {{ data.doing ?? '立即备份' }}
            </el-button>
            <el-button v-else type="primary" @click="$router.push('/settings?open=backup')">设置备份</el-button>
          </header>
          <BackupProgress v-if="data.doing && data.progress" :doing="data.doing" :progress="data.progress" />
          <p><b class="figure">{{ data.health.figure }}</b> {{ data.health.detail }}</p>
          <p v-if="data.health.advice" class="advice box-caution gap-above" :class="data.health.state" role="status">{{ firstAdvice || data.health.advice }}</p>
          <p class="ways in-row gap-above">
            <StateTag v-if="data.everyMinutes" :word="`每 ${spanText(data.everyMinutes * 60_000)}自动备份`" tone="good" />
            <StateTag v-else word="暂无自动备份" tone="near" />
            <StateTag v-if="backups.length" :word="data.encrypted ? '已加密' : '未加密'" :tone="data.encrypted ? 'good' : 'near'" />
            <StateTag v-if="backups.length" :word="data.secondFolder ? '另存第二处' : '只存一处'" :tone="data.secondFolder ? 'good' : 'near'" />
            <StateTag v-if="data.archive" :word="`数据库日志：${data.archive.figure}`" :tone="words.HealthLevel[data.archive.state].tone" />
          </p>
          <p v-if="data.archive?.advice" class="advice box-caution gap-above" :class="data.archive.state">{{ data.archive.advice }}</p>
          <div class="days" role="img" :aria-label="`近${DAYS}天的备份`">
            <i v-for="{ day, look } in days" :key="day" :class="look.tone" :title="`${day} ${look.word}`" />
          </div>
          <p class="hint ends"><span>{{ days[0]!.day }}</span><span>绿：核验相符 · 蓝：未核验 · 红：失败或不符 · 灰：无备份</span><span>今天</span></p>
        </section>
        <section class="card">
          <header>
            <h2 class="gap-below">恢复演练 <StateTag v-if="data.drilling" v-bind="words.HealthLevel[data.drilling.state]" /></h2>
            <el-button v-if="menu.whole" :disabled="Boolean(data.doing ?? data.restoredFrom) || !backups.some(backup => backup.there)"
              @click="runAndReload(() => call('POST', '/api/backups/drills'), '已开始演练')">
              立即演练
            </el-button>
          </header>
          <p class="hint">将最新备份恢复到空目录，全面核验后删除，不影响正在运行的系统。目标用时：每 GB 2 分钟，另加 2 分钟。</p>
          <p v-if="data.drilling?.advice" class="advice box-caution gap-above" :class="data.drilling.state">{{ data.drilling.advice }}</p>
          <BackupDrills :drills="data.drills" />
        </section>
        <section class="card">
          <el-table v-if="backups.length" :data="backups">
            <TableColumn v-slot="{ row }" :of="backups" label="时间" width="160">{{ shortText(row.at) }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="backups" label="状态" width="100"><StateTag v-bind="words.BackupState[row.state]" /></TableColumn>
            <TableColumn v-slot="{ row }" :of="backups" label="大小" width="96" align="right">{{ row.bytes === null ? '无' : sizeText(row.bytes) }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="backups" label="用时" width="84" align="right">
              {{ row.seconds < 60 ? `${Math.max(1, row.seconds)} 秒` : spanText(row.seconds * 1_000) }}
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="backups" label="发起" width="90">{{ plainText(row.madeBy) }}</TableColumn>
            <TableColumn v-slot="{ row }" :of="backups" label="位置和说明" min-width="260">
              <span class="code">{{ row.folder }}</span>{{ ' ' }}
              <span v-if="!row.there && row.state !== 'failed'" class="hint">{{ row.runs ? '已按保留规则清除，或无法读取' : '已移走或无法读取' }}</span>
              <p v-if="row.runs" class="hint">当天 {{ row.runs }} 次<template v-if="row.added !== null">，共写入 {{ sizeText(row.added) }}</template></p>
              <p v-if="row.secondFault" class="raw fault">第二存放处：{{ plainText(row.secondFault) }}</p>
              <p v-if="row.fault" class="raw fault">{{ plainText(row.fault) }}</p>
            </TableColumn>
            <TableColumn v-slot="{ row }" :of="backups" label="核验" width="220">
              <el-button v-if="row.there && menu.whole" size="small" :disabled="Boolean(data.doing ?? data.restoredFrom)"
                @click="runAndReload(() => call('POST', `/api/backups/${row.id}/check`), '已开始核验')">
                核验
              </el-button>
              {{ row.checkedAt ? shortText(row.checkedAt) : '未核验' }}
              <p v-if="row.runs && row.checkedAt && minuteText(row.checkedAt) < minuteText(row.at)" class="hint">核验对象为当天较早的一份备份</p>
            </TableColumn>
          </el-table>
          <EmptyState v-else kind="empty" title="暂无备份记录" detail="自动备份及在本页或服务器上手动执行的备份均在此列出。" />
        </section>
        <section class="card">
          <h2 class="gap-below">在服务器上</h2>
          <p v-if="!data.folder">请先<RouterLink to="/settings?open=backup">设置备份目录和密钥</RouterLink>。此后系统自动备份，每月演练一次。</p>
          <p v-else-if="data.everyMinutes">自动备份保留最近两天的全部，以及最近 7 天、4 周、12 个月各自的最后一份。手动备份不会自动清除。</p>
          <p>恢复只能在服务器上进行：停止程序，用以下命令恢复到空的数据目录，暂勿删除原数据。<a href="/manual/backup#恢复" target="_blank">详细步骤</a></p>
          <pre>qingjian restore {{ backups.find(backup => backup.there && backup.state !== 'damaged')?.folder ?? '备份目录' }}</pre>
          <p>{{ data.encrypted ? '恢复须使用备份密钥。请确认在该服务器之外另行保存。' : '未加密的备份含有密钥，请按密钥的要求保管。' }}</p>
        </section>
      </div>
    </template>
  </LoadState>
</template>

<style scoped>
header, .ends { display: flex; justify-content: space-between; align-items: center; gap: var(--gap-3); }
h1, h2 { display: flex; align-items: center; gap: var(--gap-2); }
.figure { margin-right: var(--gap-2); font-size: 22px; }
.advice.faulty { border-color: var(--overdue); background: #fbeeec; }
.days { display: flex; gap: 3px; margin: var(--gap-3) 0 var(--gap-1); }
i { flex: 1; height: 24px; border-radius: 2px; background: var(--line); }
i.good { background: var(--in-time); } i.blue { background: var(--alarm-blue); } i.bad { background: var(--overdue); }
pre { margin: var(--gap-2) 0; padding: var(--gap-2) var(--gap-3); background: var(--page); white-space: pre-wrap; overflow-wrap: anywhere; }
</style>

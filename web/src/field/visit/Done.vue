<script setup lang="ts">
import { computed } from 'vue'
import { dayText, minuteText, sizeText } from '@/ui/format'
import { outcomeOf } from '../found/outcome'
import { online, signedOut } from '../link/link'
import type { Notebook } from '../notebook/notebook'
import { signersText } from '../notebook/sentences'
import { filesText, notesWait, unconfirmed } from '../sending/held'
import { keptUntil } from '../sending/outbox'
import RefusedNotebook from '../sending/RefusedNotebook.vue'
import Code from '../ui/Code.vue'
import Icon from '../ui/Icon.vue'
import Screen from '../ui/Screen.vue'
import { useSealed } from './useSealed'

/** Shows whether the visit is finished: what is sealed, what the server has received, and what is still to be sent. */
const { book } = defineProps<{ book: Notebook }>()
const { row, check, sheetDigest } = useSealed(book)
const waitingFiles = computed(() => unconfirmed.value.filter(file => file.notebookId === book.id))
const bottles = computed(() => book.visit.content.samples?.map(one => one.bottle) ?? [])
const sum = (of: (file: typeof waitingFiles.value[number]) => number) => waitingFiles.value.reduce((all, file) => all + of(file), 0)
const waitReason = computed(() => !online.value ? '等信号' : signedOut.value ? '等重新登录' : '正在传')
</script>

<template>
  <Screen :title="book.setting.job.target" back="/" white>
    <div v-if="row" class="pad">
      <div>
        <h2>{{ row.abandoned ? '本次记录已作废' : book.writes ? '笔录已封存' : '您的记录已结束' }}</h2>
        <p v-if="sheetDigest" class="hint">{{ row.standing?.record ?? (row.standing?.obstacle || row.found ? '编号在入卷时生成' : '编号在联网后生成') }}</p>
      </div>
      <p class="line">
        <b class="with-icon"><Icon name="done" :size="28" class="good" />{{ sheetDigest ? `${signersText(book.visit)}，` : '' }}无法再修改</b>
        <span class="hint">{{ book.visit.closedAt && minuteText(book.visit.closedAt).slice(11) }}</span>
      </p>
      <b v-if="!notesWait(row)" class="with-icon"><Icon name="done" :size="28" class="good" />服务器收到{{ sheetDigest ? '笔录' : '记录' }}</b>
      <template v-if="row.receipt">
        <p class="line">
          <b class="with-icon"><Icon name="done" :size="28" class="good" />证据已上传，已有回执</b>
          <span class="hint">{{ minuteText(row.receipt.at).slice(11) }}</span>
        </p>
        <p class="hint">存证日志第 {{ row.receipt.logIndex }} 条。原件在手机中保留至 {{ dayText(keptUntil(row.receipt)) }}。</p>
      </template>
      <div v-else class="note waits">
        <h3>{{ notesWait(row) ? '尚未上传' : waitingFiles.length ? `还有 ${waitingFiles.length} 份未上传完毕` : '等待服务器回执' }}</h3>
        <p v-if="notesWait(row)" class="line"><span>{{ sheetDigest ? '笔录和签名' : '记录' }}</span><b>{{ waitReason }}</b></p>
        <template v-if="waitingFiles.length">
          <p class="line"><span>{{ filesText(waitingFiles) }}，{{ sizeText(sum(file => file.size)) }}</span><b>{{ waitReason }}</b></p>
          <progress v-if="sum(file => file.sent)" :value="sum(file => file.sent)" :max="sum(file => file.parts)" />
        </template>
        <p class="hint">在有信号处打开本应用即自动续传，关机不会丢失。</p>
      </div>
      <p v-if="row.found" class="note">{{ row.standing?.sighting ? outcomeOf(row) : row.abandoned ? '联网后，所见登记为线索' : '联网后自动报局领导补办审批' }}</p>
      <RefusedNotebook :row="row" />
      <p v-if="row.standing?.obstacle && !row.abandoned && !row.refused" class="note">尚未入卷：{{ row.standing.obstacle }}记录不会丢失，由派发任务的负责人处理。</p>
      <RouterLink v-if="sheetDigest && bottles[0]" :to="{ path: `/samples/${encodeURIComponent(bottles[0])}`, query: { with: bottles.slice(1) } }"
        class="button">
        交接样品 {{ bottles.join('、') }}
      </RouterLink>
      <RouterLink v-if="sheetDigest && book.visit.content.found" :to="`/visits/${book.id}/order`" class="button"><Icon name="paper" />当场责令改正</RouterLink>
      <RouterLink :to="`/visits/${book.id}/evidence`" class="line plain each">逐份查看 {{ book.visit.exhibits.length }} 份证据<Icon name="next"
        :size="18" /></RouterLink>
      <div v-if="check" class="receipt">
        <Code :text="check" label="核验码" />
        <p><b>给企业的回执</b><br><span class="hint">{{ row.found ? '批准入卷' : '交完' }}后，扫码可核对笔录已封存</span></p>
      </div>
    </div>
    <template #actions>
      <RouterLink v-if="sheetDigest" :to="`/visits/${book.id}/print`" class="button"><Icon name="print" />打印</RouterLink>
      <RouterLink to="/" class="button filled">检查下一家<Icon name="onward" /></RouterLink>
    </template>
  </Screen>
</template>

<style scoped>
h2 { font-size: 28px; }
.waits { display: grid; gap: 6px; }
.waits b { flex: none; }
.each { justify-content: space-between; border-top: 1px solid var(--line); border-bottom: 1px solid var(--line); }
.receipt { display: grid; grid-template-columns: 160px minmax(0, 1fr); gap: 10px; align-items: center; }
</style>

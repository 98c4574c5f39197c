<script setup lang="ts">
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import TableColumn from '@/ui/TableColumn.vue'
import { useLive } from '@/ui/useLive'
import { useLoad } from '@/ui/useLoad'
import { fullText, numberText, plainText, shortText, sizeText, unitText } from '@/ui/format'

/** The data that phones have sent for a task: their progress, each exhibit with its three timestamps, and the answers on which the two officers differ. */
const props = defineProps<{ taskId: string }>()
const load = useLoad(() => get(`/api/field/tasks/${props.taskId}/progress`))
useLive('notebooks', () => void load.reload())

function offsetText({ offset }: Schemas['FieldNoteClocks']) {
  if (offset === null) return '偏差不明'
  return Math.abs(offset) < 1000 ? '偏差小于 1 秒' : `比服务器${offset > 0 ? '慢' : '快'} ${numberText(Math.abs(offset) / 1000, 0)} 秒`
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <p v-if="!data.notebooks.length" class="hint">手机端尚未上传记录。</p>
      <div v-for="book in data.notebooks" :key="book.id" class="book gap-below">
        <p>
          <RouterLink :to="`/notebooks/${book.id}`">{{ plainText(book.personName) }}的手机</RouterLink>
          <StateTag v-bind="words.NotebookState[book.state]" />
          <span class="hint">
            {{ book.writes ? `制作笔录，已答 ${book.answered} / ${book.questions} 题` : '协助' }}，{{ shortText(book.heardAt) }} 最近上传{{
              book.signed.length ? `，已签字：${plainText(book.signed.join('、'))}` : '' }}
          </span>
        </p>
        <p v-if="book.obstacle" class="caution">未入卷：{{ plainText(book.obstacle) }}</p>
        <p v-if="book.uncovered" class="caution">其中 {{ book.uncovered }} 条答题和证据不在笔录签名的范围内。</p>
        <p v-for="finding in book.state === 'filed' ? [] : book.findings" :key="finding">{{ plainText(finding) }}</p>
      </div>
      <template v-if="data.differences.length">
        <h3>两人答案不一致</h3>
        <p v-for="one in data.differences" :key="one.question">{{ one.question }}：{{ plainText(one.answers.join('；')) }}</p>
      </template>
      <el-table v-if="data.readings.length" :data="data.readings" size="small" class="part">
        <TableColumn v-slot="{ row }" :of="data.readings" label="现场测量" min-width="200">
          {{ shortText(row.measured.at) }} {{ plainText(`${row.measured.point} ${row.measured.item}`) }}
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="data.readings" label="实测" width="120">
          {{ plainText(row.measured.value) }} {{ unitText(row.measured.unit) }}
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="data.readings" label="同期自动监测数据" width="170">
          {{ row.monitor ? `${numberText(row.monitor.value, 2)}（${fullText(row.monitor.at).slice(11)}，${row.monitor.flag}）` : '没有数据' }}
        </TableColumn>
        <TableColumn v-slot="{ row }" :of="data.readings" label="标注" min-width="160">{{ row.marks.join('；') || '无' }}</TableColumn>
      </el-table>
      <ul class="exhibits part">
        <li v-for="one in data.exhibits" :key="one.key">
          <a v-if="one.fileId" :href="`/api/files/${one.fileId}`" target="_blank" class="picture">
            <img v-if="one.shownFileId" :src="`/api/files/${one.shownFileId}`" :alt="one.subject ?? one.name" loading="lazy">
            <template v-else>{{ words.ExhibitMedium[one.medium].word }} {{ sizeText(one.size) }}{{ one.medium === 'photo' ? '，无预览' : '' }}</template>
          </a>
          <span v-else class="picture">尚未从手机上传</span>
          <div>
            <p>
              <b>{{ plainText(one.subject || one.name) }}</b>{{ one.proves ? `：${plainText(one.proves)}` : '' }}
              <StateTag :word="one.covered ? '在签名范围内' : '不在签名范围内'" :tone="one.covered ? 'good' : 'paused'" />
            </p>
            <p class="hint">
              手机时间 {{ fullText(one.clock.device) }}（{{ offsetText(one.clock) }}）· 校正后 {{ fullText(one.at).slice(5) }}
              · 服务器收到校验值 {{ fullText(one.notedAt).slice(5) }}
            </p>
            <p class="hint">
              <RouterLink :to="`/phones/${one.phoneId}`">{{ plainText(one.personName) }}的手机</RouterLink>
              <template v-if="one.fix">
                · {{ one.fix.longitude.toFixed(5) }},
                  {{ one.fix.latitude.toFixed(5) }}，误差 {{ Math.round(one.fix.accuracy) }} 米，{{ fullText(one.fix.at).slice(11) }} 定位
              </template>
              · <span :title="one.sha256">SHA-256 {{ one.sha256.slice(0, 12) }}</span> <span v-if="one.sm3"
                :title="one.sm3">· SM3 {{ one.sm3.slice(0, 12) }}</span>
            </p>
            <p v-if="one.marks.length" class="caution">{{ plainText(one.marks.join('；')) }}</p>
          </div>
        </li>
      </ul>
    </template>
  </LoadState>
</template>

<style scoped>
.book p:first-child { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-2); }
.part { margin-top: var(--gap-3); }
.exhibits { display: grid; gap: var(--gap-3); margin-bottom: 0; padding: 0; list-style: none; }
.exhibits li { display: grid; grid-template-columns: 112px minmax(0, 1fr); gap: var(--gap-3); overflow-wrap: anywhere; }
.picture { display: grid; place-items: center; height: 84px; border-radius: var(--radius); background: var(--page); overflow: hidden; font-size: 13px; }
img { width: 100%; height: 84px; object-fit: cover; }
</style>

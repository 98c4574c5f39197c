<script setup lang="ts">
import { ref } from 'vue'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import DayRange from '@/ui/DayRange.vue'
import ListPage from '@/ui/ListPage.vue'
import { useBusy } from '@/ui/feedback'
import type { Column } from '@/ui/list/columns'
import { fullText, numberText, plainText } from '@/ui/format'
import { optionsOf } from '@/ui/tone'
import { downloadBundle } from './download'
import EntryCheck from './EntryCheck.vue'
import HouseCheck from './HouseCheck.vue'
import LogStatus from './LogStatus.vue'
import { objectWord, typeWords } from './words'

type Entry = Schemas['EvidenceEndpointsEntryView']

const session = useSession()
const status = ref<InstanceType<typeof LogStatus>>()
const { busy, run } = useBusy()

const stateOf = (row: Entry) => row.index === null || row.index === undefined ? 'waiting' : row.index < (status.value?.signed ?? 0) ? 'signed' : 'logged'
const words = { signed: { word: '已签入检查点', tone: 'good' }, logged: { word: '待签检查点', tone: 'near' }, waiting: { word: '待写入', tone: 'near' } } as const
const actorOf = (row: Entry) => row.actor === 'system' ? '系统' : plainText(row.actorName ?? '') || '未记录'

const columns: Column<Entry>[] = [
  { key: 'object', label: '对象', minWidth: 200, text: row => `${objectWord(row.objectType)} ${row.objectId.slice(0, 8)}` },
  { key: 'index', label: '日志序号', kind: 'number', width: 110, sort: true, none: '待写入' },
  { key: 'type', label: '类型', width: 130, sort: true, text: row => typeWords[row.type] ?? '其他' },
  { key: 'at', label: '时间', width: 170, sort: true, text: row => fullText(row.at) },
  { key: 'actor', label: '经办', width: 110, text: actorOf },
  { key: 'sha256', label: '摘要（SHA-256）', minWidth: 180, text: row => `${row.sha256.slice(0, 16)}…` },
  { key: 'state', label: '状态', kind: 'state', width: 120, text: stateOf, words },
  { key: 'size', label: '大小', unit: '字节', kind: 'number', sort: true, hidden: true },
]

async function saveBundle(row: Entry) {
  await run(() => downloadBundle(row.objectType, row.objectId), '证据包已下载')
}
</script>

<template>
  <ListPage name="evidence" path="/api/evidence" topic="evidence" row-key="position" :columns="columns" sort="-position" :by-division="false"
    :states="[{ key: 'signed', word: '已签入检查点' }, { key: 'waiting', word: '待签' }]" search-for="对象编号、日志序号、校验值"
    :row-title="row => `${objectWord(row.objectType)} · ${typeWords[row.type] ?? '其他'}`"
    :empty="{ title: '暂无存证条目', detail: '上传证据、办理步骤和决定会自动进入存证日志，任何一处改动均可查出。' }">
    <template #filters="{ filter }">
      <el-select v-model="filter.type" clearable placeholder="类型" aria-label="类型" class="kind" :options="optionsOf(typeWords)" />
      <DayRange class="days" v-model:from="filter.from" v-model:to="filter.to" />
    </template>
    <template #actions><el-button type="primary" @click="$router.push('/evidence/verify')">核验证据包</el-button></template>
    <template #above><LogStatus ref="status" /><HouseCheck v-if="session.may('readAudit')" /></template>
    <template #drawer="{ row, close }">
      <dl class="term-list">
        <dt>对象</dt><dd>{{ objectWord(row.objectType) }} <span class="code">{{ row.objectId }}</span></dd>
        <dt>类型</dt><dd>{{ typeWords[row.type] ?? '其他' }}</dd>
        <dt>时间</dt><dd>{{ fullText(row.at) }}</dd>
        <dt>经办</dt><dd>{{ actorOf(row) }}</dd>
        <dt>日志序号</dt><dd>{{ row.index ?? '待写入' }}</dd>
        <dt>状态</dt><dd>{{ words[stateOf(row)].word }}</dd>
        <dt>摘要</dt><dd class="code">{{ row.sha256 }}</dd>
        <dt>校验方式</dt><dd>{{ row.salted ? '加盐：记录内容无法从校验值反推' : '不加盐：与文件本身的 SHA-256 相同' }}</dd>
        <dt>大小</dt><dd>{{ numberText(row.size) }} {{ row.type.endsWith('.batch') ? '行' : '字节' }}</dd>
      </dl>
      <div class="act in-row gap-around">
        <el-button @click="$router.push(`/evidence?q=${row.objectId}`); close()">查看该对象的全部条目</el-button>
        <el-button type="primary" :loading="busy" :disabled="row.index === null" @click="saveBundle(row)">下载证据包</el-button>
      </div>
      <EntryCheck :key="row.position" :object-type="row.objectType" :object-id="row.objectId" />
    </template>
  </ListPage>
</template>

<style scoped>
.kind { width: 150px; }
:deep(.days) { max-width: 230px; }
</style>

<script setup lang="ts">
import { ref } from 'vue'
import { call, get, post } from '@/api/client'
import type { RowOf } from '@/api/served'
import { whereAmI } from '@/features/matters/tasks/task'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import { reasonField, type FormValues } from '@/ui/formOptions'
import { perform, confirmAction } from '@/ui/feedback'
import { plainText } from '@/ui/format'

/** The actions available at a point of a campaign, and links to the point's result. */
const props = defineProps<{ point: RowOf<'/api/campaign-points'>, running: boolean, ended: boolean, survey: boolean }>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const isRecordOpen = ref(false)
const isDiscoverOpen = ref(false)
const isReopenOpen = ref(false)
const place = ref({})
const version = ref(0)
const pointPath = () => `/api/campaign-points/${props.point.id}` as const

async function openRecordForm() {
  version.value = (await get(pointPath())).version
  isRecordOpen.value = true
}
async function openDiscoverForm() {
  const [file, { longitude, latitude }] = await Promise.all([get(pointPath()), whereAmI()])
  ;[version.value, place.value, isDiscoverOpen.value] = [file.version, { longitude, latitude }, true]
}
async function inspect() {
  if (!await confirmAction(`为“${plainText(props.point.name)}”派发现场检查，计入该企业本年度检查次数。`, '派发检查')) return
  const { version } = await get(pointPath())
  await perform(() => call('POST', `${pointPath()}/inspect`, { version }), '已派发，在任务中指定检查人员')
  emit('done')
}
async function remove() {
  if (!await confirmAction(`将“${plainText(props.point.name)}”移出本次行动。`, '移除')) return
  const { version } = await get(pointPath())
  await perform(() => call('POST', `${pointPath()}/remove`, { version, reason: '不属于本次行动' }), '已移除')
  emit('done')
}
const reopen = async (body: FormValues) => post(`${pointPath()}/reopen`, { ...body, version: (await get(pointPath())).version })
async function restore() {
  const { version } = await get(pointPath())
  await perform(() => call('POST', `${pointPath()}/restore`, { version }), '已重新列入')
  emit('done')
}
</script>

<template>
  <div class="acts">
    <template v-if="running && ['waiting', 'missed', 'clean'].includes(point.state)">
      <el-button v-if="session.may('checkOrders')" size="small" @click="openRecordForm">{{ point.state === 'clean' ? '更正结果' : '登记结果' }}</el-button>
      <el-button v-if="point.enterpriseId && point.state !== 'clean' && session.may('dispatchTasks')" size="small" @click="inspect">派发检查</el-button>
    </template>
    <el-button v-if="survey && running && ['waiting', 'missed', 'clean', 'found'].includes(point.state) && session.may('checkOrders')" size="small"
      @click="openDiscoverForm">登记新发现</el-button>
    <a v-for="(file, number) in point.fileIds" :key="file" :href="`${pointPath()}/photos/${file}`" target="_blank" rel="noopener">照片{{ number + 1 }}</a>
    <el-button v-if="point.state === 'waiting' && session.may('dispatchTasks')" size="small" text @click="remove">移除</el-button>
    <el-button v-if="!ended && point.state === 'removed' && session.may('dispatchTasks')" size="small" text @click="restore">重新列入</el-button>
    <template v-if="point.visitedAt && !point.taskId && session.may('checkOrders')">
      <el-button v-if="point.note" size="small" text @click="$router.push(`/correct/${point.id}`)">更正情况</el-button>
      <el-button v-if="running" size="small" text @click="isReopenOpen = true">撤回结果</el-button>
    </template>
    <RouterLink v-if="point.problemId" :to="`/problems/${point.problemId}`">查看问题</RouterLink>
    <RouterLink v-else-if="point.taskId" :to="`/tasks/${point.taskId}`">查看任务</RouterLink>
    <RequestForm v-model:open="isReopenOpen" :path="`${pointPath()}/reopen`" :title="`撤回结果：${plainText(point.name)}`" verb="撤回"
      next="点位回到待查，尚未交办的问题一并撤回。" :own="reasonField()" :send="reopen" @done="emit('done')" />
    <RequestForm v-model:open="isRecordOpen" :path="`${pointPath()}/record`" :title="`登记结果：${plainText(point.name)}`" verb="登记" next="发现的问题自动列入问题清单。"
      :extra-body="{ version }"
      :initial="point.state === 'clean' ? { result: 'clean', note: point.note } : {}" @done="emit('done')" />
    <RequestForm v-model:open="isDiscoverOpen" :path="`${pointPath()}/discover`" :title="`新发现：${plainText(point.name)}`" verb="登记" next="同时建立污染源档案。"
      :initial="place"
      :extra-body="{ version }" @done="emit('done')" />
  </div>
</template>

<style scoped>
.acts { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1); } .acts :deep(.el-button + .el-button) { margin-left: 0; }
</style>

<script setup lang="ts">
import { ref } from 'vue'
import { call, get, take } from '@/api/client'
import type { RowOf } from '@/api/served'
import { whereAmI } from '@/features/matters/tasks/task'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import RequestForm from '@/ui/RequestForm.vue'
import FormField from '@/ui/FormField.vue'
import { perform, confirmAction } from '@/ui/feedback'
import { plainText } from '@/ui/format'

/** What can be done at a point of a campaign, or where its result stands. */
const props = defineProps<{ point: RowOf<'/api/campaign-points'>, running: boolean, ended: boolean, survey: boolean }>()
const emit = defineEmits<{ done: [] }>()
const session = useSession()
const asking = ref(false)
const finding = ref(false)
const reopening = ref(false)
const why = ref({ reason: '' })
const place = ref({})
const version = ref(0)
const at = () => `/api/campaign-points/${props.point.id}` as const

async function record() {
  version.value = (await get(at())).version
  asking.value = true
}
async function discover() {
  const [file, { longitude, latitude }] = await Promise.all([get(at()), whereAmI()])
  ;[version.value, place.value, finding.value] = [file.version, { longitude, latitude }, true]
}
async function inspect() {
  if (!await confirmAction(`为“${plainText(props.point.name)}”派发现场检查，占用它本年度的检查次数。`, '派发检查')) return
  const { version } = await get(at())
  await perform(() => call('POST', `${at()}/inspect`, { version }), '已派发，在任务中指定检查人员')
  emit('done')
}
async function remove() {
  if (!await confirmAction(`把“${plainText(props.point.name)}”移出这次行动。`, '移除')) return
  const { version } = await get(at())
  await perform(() => call('POST', `${at()}/remove`, { version, reason: '不属于这次行动' }), '已移除')
  emit('done')
}
const reopen = async () => take(at(), 'reopen', (await get(at())).version, why.value.reason)
async function restore() {
  const { version } = await get(at())
  await perform(() => call('POST', `${at()}/restore`, { version }), '已重新列入')
  emit('done')
}
</script>

<template>
  <div class="acts">
    <template v-if="running && ['waiting', 'missed', 'clean'].includes(point.state)">
      <el-button v-if="session.may('checkOrders')" size="small" @click="record">{{ point.state === 'clean' ? '更正结果' : '登记结果' }}</el-button>
      <el-button v-if="point.enterpriseId && point.state !== 'clean' && session.may('dispatchTasks')" size="small" @click="inspect">派发检查</el-button>
    </template>
    <el-button v-if="survey && running && ['waiting', 'missed', 'clean', 'found'].includes(point.state) && session.may('checkOrders')" size="small"
      @click="discover">登记新发现</el-button>
    <a v-for="(file, number) in point.fileIds" :key="file" :href="`${at()}/photos/${file}`" target="_blank" rel="noopener">照片{{ number + 1 }}</a>
    <el-button v-if="point.state === 'waiting' && session.may('dispatchTasks')" size="small" text @click="remove">移除</el-button>
    <el-button v-if="!ended && point.state === 'removed' && session.may('dispatchTasks')" size="small" text @click="restore">重新列入</el-button>
    <template v-if="point.visitedAt && !point.taskId && session.may('checkOrders')">
      <el-button v-if="point.note" size="small" text @click="$router.push(`/correct/${point.id}`)">更正情况</el-button>
      <el-button v-if="running" size="small" text @click="reopening = true">撤回结果</el-button>
    </template>
    <RouterLink v-if="point.problemId" :to="`/problems/${point.problemId}`">查看问题</RouterLink>
    <RouterLink v-else-if="point.taskId" :to="`/tasks/${point.taskId}`">查看任务</RouterLink>
    <ActionDialog v-model="why" v-model:open="reopening" :title="`撤回结果：${plainText(point.name)}`" verb="撤回" next="点位回到待查，尚未交办的问题一并撤回。"
      :save="reopen" @done="emit('done')">
      <FormField v-slot="{ id }" field="reason" label="理由" required><el-input :id="id" v-model="why.reason" type="textarea" :rows="3" /></FormField>
    </ActionDialog>
    <RequestForm v-model:open="asking" :path="`${at()}/record`" :title="`登记结果：${plainText(point.name)}`" verb="登记" next="有问题的自动列入问题清单。" :along="{ version }"
      :given="point.state === 'clean' ? { result: 'clean', note: point.note } : {}" @done="emit('done')" />
    <RequestForm v-model:open="finding" :path="`${at()}/discover`" :title="`新发现：${plainText(point.name)}`" verb="登记" next="同时建立它的污染源档案。" :given="place"
      :along="{ version }" @done="emit('done')" />
  </div>
</template>

<style scoped>
.acts { display: flex; flex-wrap: wrap; align-items: center; gap: var(--gap-1); } .acts :deep(.el-button + .el-button) { margin-left: 0; }
</style>

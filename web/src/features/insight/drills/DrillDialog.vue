<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { call, get } from '@/api/client'
import ActionDialog from '@/ui/ActionDialog.vue'
import DayRange from '@/ui/DayRange.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import { newPlan, type Plan, type PlanItem } from './plan'

/** The form for the dates, participants and scoring rule of a new or amended drill. */
const props = defineProps<{ amended?: { id: string, version: number, plan: Plan } }>()
const open = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ done: [id: string] }>()

const choices = useLoad(() => get('/api/drills/choices'), false)
const model = ref({ ...newPlan(), reason: '' })
watch(open, now => {
  if (!now) return
  const plan = props.amended?.plan ?? newPlan()
  model.value = { ...plan, items: plan.items.map(item => ({ ...item })), reason: '' }
  void choices.reload()
})
const people = computed(() => (choices.data.value?.people ?? []).map(one => ({ value: one.id, label: `${one.name}（${one.organisation}）` })))
const measureOf = (item: PlanItem) => choices.data.value?.measures.find(one => one.key === item.measure)

let id = ''
async function save() {
  const { reason, ...plan } = model.value
  const items = plan.items.map(item => ({ title: item.title, points: item.points ?? 0, measure: item.measure || null, most: item.most ?? null }))
  const body = { ...plan, fromDay: plan.fromDay!, toDay: plan.toDay!, items }
  if (props.amended) await call('POST', `/api/drills/${props.amended.id}/amend`, { ...body, reason, version: props.amended.version })
  id = props.amended?.id ?? (await call('POST', '/api/drills', body)).id
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" :title="amended ? '修改方案' : '发起活动'" :verb="amended ? '保存' : '发起'" :save="save" wide
    :check="now => ({ fromDay: now.fromDay ? undefined : ['请选择起止日期。'] })" @done="emit('done', id)">
    <FormField v-slot="{ id: control }" field="title" label="活动名称" required><el-input :id="control" v-model="model.title" maxlength="60" /></FormField>
    <FormField field="fromDay" label="起止日期" hint="该时段的执法记录参与计分" required>
      <DayRange v-model:from="model.fromDay" v-model:to="model.toDay" planned />
    </FormField>
    <FormField v-slot="{ id: control }" field="personIds" label="参加人员" hint="默认为本地区全体持证执法人员">
      <el-select-v2 :id="control" v-model="model.personIds" :options="people" multiple filterable clearable collapse-tags
        :max-collapse-tags="3" placeholder="全员参加" />
    </FormField>
    <FormField field="items" label="计分规则" hint="得分 = 数值 × 分值，扣分的填负数；数值超过上限的按上限计。录入的成绩在上限处填满分" required>
      <div class="item heads" aria-hidden="true"><span>项目</span><span>数值来自</span><span>分值</span><span>上限</span></div>
      <div v-for="(item, at) in model.items" :key="at" class="item">
        <el-input v-model="item.title" maxlength="20" :aria-label="`第${at + 1}项的名称`" />
        <el-select :model-value="item.measure || undefined" filterable clearable placeholder="录入成绩" :aria-label="`第${at + 1}项的指标`"
          @update:model-value="(key?: string) => { item.measure = key; item.title ||= measureOf(item)?.title ?? '' }">
          <el-option v-for="one in choices.data.value?.measures" :key="one.key" :value="one.key" :label="`${one.title}（${one.unit}）`" :title="one.definition" />
        </el-select>
        <el-input-number v-model="item.points" :controls="false" :aria-label="`第${at + 1}项的分值`" />
        <el-input-number v-model="item.most" :controls="false" placeholder="不限" :aria-label="`第${at + 1}项的上限`" />
        <el-button link type="primary" @click="model.items.splice(at, 1)">删除</el-button>
      </div>
      <el-button class="more" @click="model.items.push({ title: '', points: 1, measure: null, most: null })">增加项目</el-button>
    </FormField>
    <FormField v-if="amended" v-slot="{ id: control }" field="reason" label="理由" required><el-input :id="control" v-model="model.reason" /></FormField>
  </ActionDialog>
</template>

<style scoped>
.item { display: grid; grid-template-columns: minmax(0, 3fr) minmax(0, 5fr) 84px 84px 36px; gap: var(--gap-2); }
.item .el-input-number { width: 100%; } .heads { color: var(--ink-2); font-size: 12px; } .more { align-self: flex-start; }
</style>

<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import type { Schemas } from '@/api/served'
import { words } from '@/api/words'
import ActionDialog from '@/ui/ActionDialog.vue'
import DayRange from '@/ui/DayRange.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'

/** 下发调度表: its columns, days and addressees. */
const open = defineModel<boolean>('open', { required: true })
const router = useRouter()
const { data: datasets } = useLoad(() => get('/api/datasets'))
const { data: areas } = useLoad(() => get('/api/canvasses/areas'))
const measures = computed(() => datasets.value?.map(set => ({
  title: set.title, all: set.measures.map(one => ({ value: `${set.key} ${one.key}`, label: `${one.title}（${one.unit}）`, title: one.definition })),
})))

const newColumn = (kind: Schemas['CanvassKind']) => ({ kind, title: '', unit: '', counted: '' })
const model = ref({
  title: '', note: '', from: `${today().slice(0, 8)}01` as string | undefined, to: today() as string | undefined, dueOn: today(5), areas: [] as string[],
  columns: [newColumn('counted')],
})
const check = ({ from, dueOn }: typeof model.value) => ({ from: from ? [] : ['请选择统计时段。'], dueOn: dueOn ? [] : ['请选择填报期限。'] })

async function save() {
  const columns = model.value.columns.map(({ counted, ...column }) => ({ ...column, dataset: counted.split(' ')[0]!, measure: counted.split(' ')[1] ?? '' }))
  const { id } = await call('POST', '/api/canvasses', { ...model.value, from: model.value.from!, to: model.value.to!, columns })
  open.value = false
  await router.push(`/canvasses/${id}`)
}
</script>

<template>
  <ActionDialog v-model="model" v-model:open="open" title="下发调度表" verb="下发" next="进入各地的待办，逾期自动催报" wide :save="save" :check="check">
    <FormField v-slot="{ id }" field="title" label="名称" required><el-input :id="id" v-model="model.title" maxlength="60" /></FormField>
    <div class="line">
      <FormField field="from" label="统计时段" required><DayRange v-model:from="model.from" v-model:to="model.to" /></FormField>
      <FormField v-slot="{ id }" field="dueOn" label="填报期限" required>
        <el-date-picker :id="id" v-model="model.dueOn" value-format="YYYY-MM-DD" />
      </FormField>
    </div>
    <FormField field="columns" label="列" required hint="系统预填的列由各地确认，如有改动须填写理由。">
      <div v-for="(column, at) in model.columns" :key="at" class="line column">
        <span class="hint">{{ words.CanvassKind[column.kind].word }}</span>
        <el-select v-if="column.kind === 'counted'" v-model="column.counted" filterable placeholder="选择指标" :aria-label="`第${at + 1}列的指标`">
          <el-option-group v-for="set in measures" :key="set.title" :label="set.title">
            <el-option v-for="one in set.all" :key="one.value" :value="one.value" :label="one.label" :title="one.title" />
          </el-option-group>
        </el-select>
        <el-input v-else v-model="column.title" maxlength="30" placeholder="列名" :aria-label="`第${at + 1}列的列名`" />
        <el-input v-if="column.kind === 'number'" v-model="column.unit" maxlength="10" placeholder="单位" :aria-label="`第${at + 1}列的单位`" class="unit" />
        <button type="button" class="as-link" :aria-label="`删除第${at + 1}列`" @click="model.columns.splice(at, 1)">移除</button>
      </div>
      <div>
        <el-button v-for="({ word }, kind) in words.CanvassKind" :key="kind" size="small"
          @click="model.columns.push(newColumn(kind))">加一列：{{ word }}</el-button>
      </div>
    </FormField>
    <FormField v-slot="{ id }" field="areas" label="发给">
      <el-select :id="id" v-model="model.areas" multiple placeholder="所辖各地" :options="areas" :props="{ value: 'code', label: 'name' }" />
    </FormField>
    <FormField v-slot="{ id }" field="note" label="填报说明"><el-input :id="id" v-model="model.note" type="textarea" :rows="2" maxlength="1000" /></FormField>
  </ActionDialog>
</template>

<style scoped>
.line { display: flex; flex-wrap: wrap; gap: var(--gap-4); }
.column { flex-wrap: nowrap; align-items: center; gap: var(--gap-2); }
.column .hint { flex: 0 0 4.5em; }
.column .as-link { flex: none; }
.unit { flex: 0 0 90px; }
</style>

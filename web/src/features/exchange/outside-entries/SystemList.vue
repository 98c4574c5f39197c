<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import { get } from '@/api/client'
import type { Schemas } from '@/api/served'
import PageTitle from '@/frame/PageTitle.vue'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import type { FieldOverrides } from '@/ui/formOptions'
import LoadState from '@/ui/LoadState.vue'
import StateTag from '@/ui/StateTag.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText, today } from '@/ui/format'

/** The higher authorities' systems into which the bureau enters its matters, and the forms available for adding further systems. */
const mayConfigure = useSession().may('reportUpward')
const load = useLoad(() => get('/api/outside-systems'))
const unusedForms = computed(() => load.data.value?.forms.filter(({ form }) => !load.data.value?.systems.some(one => one.set.form === form)) ?? [])
const editedSystem = shallowRef<{ form: string, days: readonly string[], set?: Schemas['SetOutsideSystemRequest'] }>()
const isFormOpen = ref(false)
const overrides = computed<FieldOverrides>(() => ({
  form: null,
  dayField: { kind: 'choice', choices: Object.fromEntries(editedSystem.value?.days.map(day => [day, day]) ?? []) },
  ...editedSystem.value?.set ? {} : { stopped: null },
}))
function openForm(form: string, set?: Schemas['SetOutsideSystemRequest']) {
  editedSystem.value = { form, days: load.data.value?.forms.find(one => one.form === form)?.days ?? [], set }
  isFormOpen.value = true
}
</script>

<template>
  <article class="card systems">
    <PageTitle />
    <p class="hint gap-around">须录入的系统和时限，由本局按上级的要求设定。清鉴不代您登录或提交。</p>
    <LoadState :load="load">
      <template #default="{ data }">
        <p v-if="!data.systems.length" class="row">尚未设定。请在下方选择本局须录入的系统。</p>
        <div v-for="{ area, own, set, personName } in data.systems" :key="set.form + area" class="row">
          <span>
            <b>{{ plainText(set.form) }}</b> <StateTag v-bind="set.stopped ? { word: '已停用', tone: 'paused' } : { word: '在用', tone: 'good' }" /><br>
            <span class="hint gap-around">
              {{ area }}设定：自 {{ set.since }} 起，{{ set.dayField }}后 {{ set.workingDays }} 个工作日内，由{{
                plainText(personName ?? (set.takesFile ? '负责上报的人员' : '承办人员')) }}{{ set.takesFile ? '上传表格' : '逐项录入' }}
            </span>
          </span>
          <el-button v-if="mayConfigure" @click="openForm(set.form, set)">{{ own ? '修改' : '本局另行设定' }}</el-button>
        </div>
        <template v-if="mayConfigure">
          <h2 class="gap-above">其他可选系统</h2>
          <p class="hint gap-around">名称带“示例”的报表非官方模板。如栏目与对方不同，请在<RouterLink to="/upward-forms">上报报表</RouterLink>下载、修改后添加，再选用。</p>
          <div v-for="{ form } in unusedForms" :key="form" class="row">
            <span>{{ plainText(form) }}</span>
            <el-button :aria-label="`本局须录入${plainText(form)}`" @click="openForm(form)">本局须录入</el-button>
          </div>
        </template>
      </template>
    </LoadState>
    <RequestForm v-if="editedSystem" v-model:open="isFormOpen" path="/api/outside-systems" :title="plainText(editedSystem.form)" verb="保存"
      :overrides="overrides"
      :extra-body="{ form: editedSystem.form }"
      :initial="editedSystem.set ? { ...editedSystem.set } : { dayField: editedSystem.days[0] ?? '', since: today() }" next="符合条件的事项将在一分钟内列入“待录入”。"
      @done="load.reload()" />
  </article>
</template>

<style scoped>
.systems { max-width: 900px; }
.row { display: flex; justify-content: space-between; align-items: center; gap: var(--gap-3); padding: var(--gap-2) 0; border-top: 1px solid var(--line); }
</style>

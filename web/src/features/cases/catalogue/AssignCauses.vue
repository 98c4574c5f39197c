<script setup lang="ts">
import { computed, ref } from 'vue'
import { getAll } from '@/api/client'
import { asProblem, Problem } from '@/api/problem'
import { useDivisions } from '@/frame/divisions'
import ActionDialog from '@/ui/ActionDialog.vue'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import FormField from '@/ui/FormField.vue'
import { useLoad } from '@/ui/useLoad'
import { plainText } from '@/ui/format'
import { sendAssignment } from './assign'

/** One document of the local government usually assigns many causes. Each cause gets a draft with that document, which a second person confirms. */
const open = defineModel<boolean>({ required: true })
const { wanted = undefined } = defineProps<{ /** The code of a cause that is ticked at first. */ wanted?: string }>()
const divisions = useDivisions()
const causes = useLoad(() => getAll('/api/causes', { state: 'assignable' }))
const causeRows = computed(() => causes.data.value ?? [])
const form = ref({ document: '', area: divisions.home?.division ?? null, from: null as string | null, codes: wanted ? [wanted] : [] })
const sentCodes = ref<string[]>([])

const check = (model: typeof form.value) => ({
  document: model.document.trim().length < 4 ? ['请填写文件的名称、文号和条款。'] : undefined,
  area: model.area ? undefined : ['请选择适用区域。'],
  from: model.from ? undefined : ['请填写施行日期。'],
  codes: model.codes.length ? undefined : ['请勾选该文件交给生态环境部门的案由。'],
})

// Each cause is unticked once sent, so that a retry continues with the rest.
async function save() {
  const { document, area, from } = form.value
  for (const code of [...form.value.codes]) {
    await sendAssignment(code, { document, area, from, until: null }).catch((thrown: unknown) => {
      const { status, code: why, title, detail } = asProblem(thrown)
      throw new Problem(status, why, `${code} ${title}`, detail)
    })
    sentCodes.value.push(code)
    form.value.codes = form.value.codes.filter(each => each !== code)
  }
}
</script>

<template>
  <ActionDialog v-model="form" v-model:open="open" title="登记职责分工" verb="送确认" next="另一名法制审核人员或局领导在待办中勾选，一次确认" wide :check="check" :save="save">
    <FormField v-slot="{ id }" field="document" label="分工的文件" hint="名称、文号和条款，如《某市大气污染防治职责分工》（某政发〔2026〕5号）第三条" required>
      <el-input :id="id" v-model="form.document" maxlength="300" />
    </FormField>
    <FormField v-slot="{ id }" field="area" label="适用区域" required><DivisionSelect :id="id" v-model="form.area" above /></FormField>
    <FormField v-slot="{ id }" field="from" label="施行日期" required>
      <el-date-picker :id="id" v-model="form.from" type="date" value-format="YYYY-MM-DD" :value-on-clear="null" />
    </FormField>
    <FormField v-slot="{ id }" field="codes" label="交给生态环境部门的案由" :hint="sentCodes.length ? `已送确认 ${sentCodes.length} 个` : undefined" required>
      <el-checkbox-group :id="id" v-model="form.codes" class="causes">
        <el-checkbox v-for="one in causeRows" :key="one.id" :value="one.id" :disabled="sentCodes.includes(one.id) || Boolean(one.draft)">
          {{ one.id }} {{ plainText(one.name) }}{{ one.draft ? '（已有草案）' : '' }}
        </el-checkbox>
      </el-checkbox-group>
    </FormField>
  </ActionDialog>
</template>

<style scoped>
.causes { display: grid; width: 100%; max-height: 38vh; overflow-y: auto; }
</style>

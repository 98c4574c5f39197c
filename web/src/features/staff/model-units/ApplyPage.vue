<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { useLoad } from '@/ui/useLoad'
import MarkFields from './MarkFields.vue'
import { firstMarks, toSend, unscored, type Marks } from './marks'

const page = usePage()
const router = useRouter()
const model = ref<{ statement: string, marks: Marks }>({ statement: '', marks: {} })
const load = useLoad(async () => {
  const sheet = await get('/api/model-units/sheet')
  model.value.marks = { ...firstMarks(sheet.lines), ...model.value.marks }
  return sheet
})
let createdId = ''

async function save() {
  createdId = (await call('POST', '/api/model-units', { statement: model.value.statement, marks: toSend(model.value.marks) })).id
}
async function openApplication() {
  await router.push(`/model-units/${createdId}`)
  await page.close()
}
</script>

<template>
  <LoadState :load="load">
    <template #default="{ data }">
      <div class="card">
        <FormPage v-model="model" :name="`model-unit.${data.digest}`" :title="`${data.organisationName}申报示范单位`" verb="申报" next="交上一级机关评审。" :save="save"
          :check="now => ({ statement: now.statement.trim() ? undefined : ['请填写建设情况。'], ...unscored(data.lines, now.marks) })"
          @saved="openApplication" @cancel="page.close()">
          <p class="hint">评分表：{{ data.source }}</p>
          <FormField v-slot="{ id }" field="statement" label="建设情况" required>
            <el-input :id="id" v-model="model.statement" type="textarea" :rows="3" :maxlength="2000" />
          </FormField>
          <MarkFields v-model="model.marks" :lines="data.lines" :pass-points="data.passPoints" note-word="自评说明" />
        </FormPage>
      </div>
    </template>
  </LoadState>
</template>

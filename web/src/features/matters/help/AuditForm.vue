<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import { usePage } from '@/frame/usePage'
import type { FormAnswer } from '@/ui/answers'
import FormField from '@/ui/FormField.vue'
import FormFields from '@/ui/FormFields.vue'
import FormPage from '@/ui/FormPage.vue'
import LoadState from '@/ui/LoadState.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { today } from '@/ui/format'

/** The self-check form that an enterprise fills in. Each 否 becomes a problem to be rectified. */
const page = usePage()
const router = useRouter()
const load = useLoad(() => get('/api/self-audits/forms'))
const model = ref({ formId: '', answers: [] as FormAnswer[], mendBy: today(30) })
const form = computed(() => load.data.value?.find(one => one.id === model.value.formId))
const problemCount = computed(() => model.value.answers.filter(one => one.answer === 'no').length)
watch(load.data, forms => { model.value.formId ||= forms?.[0]?.id ?? '' })
watch(() => model.value.formId, (_, before) => { if (before) model.value.answers = [] })

async function save() {
  await call('POST', '/api/self-audits/own', { ...model.value, mendBy: problemCount.value ? model.value.mendBy : null, enterpriseId: null })
  showSuccess(problemCount.value ? `已提交，${problemCount.value} 个问题等待整改` : '已提交，未发现问题')
  await router.push('/self-audits')
  await page.close()
}
</script>

<template>
  <LoadState :load="load" :rows="10">
    <template #default="{ data }">
      <section class="card">
        <FormPage v-model="model" name="self-audit" title="填写自查表" verb="提交自查"
          :next="problemCount ? `${problemCount} 个问题由本单位在期限内整改并登记结果。` : '结果供本单位和生态环境部门查阅。'" :save="save" @cancel="router.push('/self-audits')">
          <FormField v-if="data.length > 1" v-slot="{ id }" field="formId" label="自查表" required>
            <el-select :id="id" v-model="model.formId"><el-option v-for="one in data" :key="one.id" :value="one.id" :label="one.title" /></el-select>
          </FormField>
          <FormFields v-if="form" v-model="model.answers" :form="form" />
          <FormField v-if="problemCount" v-slot="{ id }" field="mendBy" label="整改期限" required hint="到期未登记整改时，系统将发出提醒。">
            <el-date-picker :id="id" v-model="model.mendBy" value-format="YYYY-MM-DD" :clearable="false" />
          </FormField>
        </FormPage>
      </section>
    </template>
  </LoadState>
</template>

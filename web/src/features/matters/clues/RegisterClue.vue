<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { useRouter } from 'vue-router'
import { get, getAll, post } from '@/api/client'
import type { Schemas } from '@/api/served'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import { blank, choicesFrom, fieldsIn, ownField, toSend, validateFields } from '@/ui/formOptions'
import FormPage from '@/ui/FormPage.vue'
import RequestFields from '@/ui/RequestFields.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { isoText } from '@/ui/format'

const path = '/api/clues'
const [router, page] = [useRouter(), usePage()]
const { from, enterprise } = page.route.query
const model = ref(blank(fieldsIn({ path }), {
  foundAt: isoText(), enterpriseId: enterprise, ...from === 'grid' && { sourceCode: 'routine_inspection', sourceSubcode: 'grid' },
}))
const { data: options } = useLoad(() => get('/api/clues/sources'))
const { data: labels } = useLoad(() => getAll('/api/labels'), useSession().may('readSources'))
const outlets = useLoad(async () => (model.value.enterpriseId ? (await get(`/api/sources/${model.value.enterpriseId as string}`)).outlets : []))
watch(() => model.value.enterpriseId, outlets.reload)

const fields = computed(() => {
  const { sourceCode, enterpriseId, label } = model.value
  const subcodes = options.value?.sources.find(one => one.code === sourceCode)?.subcodes ?? []
  const forOneTarget = { when: () => !label }
  const forUnknownTarget = { required: true, when: () => !label && !enterpriseId }
  return fieldsIn({
    path,
    order: ['sourceCode', 'sourceSubcode', 'foundAt', 'label'],
    adds: [ownField('label', '按标签登记', 'choice', {
      required: false, example: '不按标签', hint: '用于专项行动：为带该标签的每家在产企业各登记一条线索，再逐条核实、派发任务。仅登记一家企业时无需选择。',
      choices: Object.fromEntries(labels.value?.map(one => [one.name, `${one.name}（${one.sources} 家）`]) ?? []),
      when: () => Boolean(labels.value?.length) && !enterpriseId,
    })],
    overrides: {
      sourceCode: { choices: choicesFrom(options.value?.sources), onChange: filled => { filled.sourceSubcode = null } },
      sourceSubcode: subcodes.length ? { choices: choicesFrom(subcodes) } : null,
      enterpriseId: { ...forOneTarget, onChange: filled => { filled.outletId = null } },
      outletId: outlets.data.value?.length ? { choices: Object.fromEntries(outlets.data.value.map(one => [one.id, `${one.code} ${one.name}`])) } : null,
      target: forUnknownTarget,
      division: forUnknownTarget,
      place: { ...forOneTarget, required: !enterpriseId, hint: enterpriseId ? '如不填，默认使用企业地址和排放口。' : '' },
      element: { choices: choicesFrom(options.value?.elements) },
      fileIds: forOneTarget,
    },
  })
})

async function save() {
  const body = toSend(fields.value, model.value)
  if (body.label) {
    const { made } = await post(`${path}/for-label`, body) as Schemas['RegisterForLabelAnswer']
    showSuccess(`已登记 ${made} 条线索，每家企业一条`)
    await router.push('/clues')
  }
  else {
    const { id, number } = await post(path, body) as Schemas['StableCreatedClue']
    showSuccess(`已登记线索 ${number}`)
    await router.push(`/clues/${id}`)
  }
  await page.close()
}
</script>

<template>
  <div class="card">
    <FormPage v-model="model" name="clue-register" title="登记线索" verb="登记" next="登记后进入初核，立案期限从发现日起算。" :save="save"
      :check="now => validateFields(fields, now)" @cancel="router.push('/clues')">
      <RequestFields v-model="model" :fields="fields" />
    </FormPage>
  </div>
</template>

<script setup lang="ts">
import { computed, ref } from 'vue'
import { useRouter } from 'vue-router'
import { call, get } from '@/api/client'
import type { Answer, RowOf, StoredFile } from '@/api/served'
import { useDivisions, type Division } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import { usePage } from '@/frame/usePage'
import FileUpload from '@/ui/FileUpload.vue'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { maxLengthOf } from '@/ui/limits'
import MomentPicker from '@/ui/MomentPicker.vue'
import { showSuccess } from '@/ui/feedback'
import { useLoad } from '@/ui/useLoad'
import { isoText } from '@/ui/format'

const router = useRouter()
const page = usePage()
const divisions = useDivisions()
const sources = useLoad(() => get('/api/clues/sources'))
const blankModel = () => ({
  sourceCode: '', sourceSubcode: '', foundAt: isoText(), enterpriseId: '', outletId: '', target: '', division: '', place: '', element: '',
  content: '', files: [] as StoredFile[], label: '',
})
const model = ref(blankModel())
const labels = useLoad(async () => (useSession().may('readSources') ? get('/api/labels', { size: 200 }) : undefined))
const firms = ref<RowOf<'/api/sources'>[]>([])
const outlets = ref<Answer<'/api/sources/{id}'>['outlets']>([])
const subcodes = computed(() => sources.data.value?.sources.find(one => one.code === model.value.sourceCode)?.subcodes ?? [])
const counties = computed(() => flattenTree(divisions.tree).filter(one => one.code.length === 6 && !one.code.endsWith('00')))

function flattenTree(tree: readonly Division[]): Division[] { return tree.flatMap(one => [one, ...flattenTree(one.children ?? [])]) }

async function findFirms(text: string) {
  if (text.trim()) firms.value = (await get('/api/sources', { q: text, size: 20 })).items
}

async function chooseFirm(id: string) {
  model.value.outletId = ''
  outlets.value = id ? (await get(`/api/sources/${id}`)).outlets : []
}

if (page.route.query.from === 'grid') Object.assign(model.value, { sourceCode: 'routine_inspection', sourceSubcode: 'grid' })

// Preselects the enterprise if the user came from its file.
const presetFirmId = page.route.query.enterprise
if (typeof presetFirmId === 'string') void get(`/api/sources/${presetFirmId}`).then(firm => {
  firms.value = [firm as unknown as RowOf<'/api/sources'>]
  model.value.enterpriseId = firm.id
  outlets.value = firm.outlets
})

async function save() {
  const { files, label, ...body } = model.value
  if (label) {
    const { sourceCode, sourceSubcode, foundAt, element, content } = body
    const { made } = await call('POST', '/api/clues/for-label', { label, sourceCode, sourceSubcode: sourceSubcode || null, foundAt, element, content })
    showSuccess(`已登记 ${made} 条线索，每家企业一条`)
    await router.push('/clues')
    await page.close()
    return
  }
  const made = await call('POST', '/api/clues', {
    ...body, sourceSubcode: body.sourceSubcode || null, enterpriseId: body.enterpriseId || null, outletId: body.outletId || null, target: body.target || null,
    division: body.division || null, place: body.place || null, fileIds: files.map(file => file.id),
  })
  showSuccess(`已登记线索 ${made.number}`)
  await router.push(`/clues/${made.id}`)
  await page.close()
}
</script>

<template>
  <div class="card">
    <FormPage v-model="model" name="clue-new" title="登记线索" verb="登记" next="登记后进入初核，立案期限从发现日起算。" :save="save" @cancel="router.push('/clues')">
      <FormField v-slot="{ id }" field="sourceCode" label="线索来源" required>
        <div class="two">
          <el-select :id="id" v-model="model.sourceCode" placeholder="请选择" @change="model.sourceSubcode = ''">
            <el-option v-for="one in sources.data.value?.sources ?? []" :key="one.code" :value="one.code" :label="one.name" />
          </el-select>
          <el-select v-if="subcodes.length" v-model="model.sourceSubcode" clearable placeholder="细分（可不选）" aria-label="来源细分">
            <el-option v-for="one in subcodes" :key="one.code" :value="one.code" :label="one.name" />
          </el-select>
        </div>
      </FormField>
      <FormField v-slot="{ id }" field="foundAt" label="发现时间" required>
        <MomentPicker :id="id" v-model="model.foundAt" />
      </FormField>
      <FormField v-if="labels.data.value?.items.length && !model.enterpriseId" v-slot="{ id }" field="label" label="按标签登记"
        hint="专项行动用：带这个标签的在产企业每家登记一条，再逐条核实、派发任务。只登记一家的不选。">
        <el-select :id="id" v-model="model.label" clearable filterable placeholder="不按标签">
          <el-option v-for="one in labels.data.value.items" :key="one.id" :value="one.name" :label="`${one.name}（${one.sources} 家）`" />
        </el-select>
      </FormField>
      <FormField v-if="!model.label" v-slot="{ id }" field="enterpriseId" label="被反映的企业" hint="可输入名称的任何一部分、拼音首字母、统一社会信用代码。不在库里的，留空后填写下面的对象。">
        <el-select :id="id" v-model="model.enterpriseId" filterable remote clearable :remote-method="findFirms" placeholder="搜索企业" @change="chooseFirm">
          <el-option v-for="one in firms" :key="one.id" :value="one.id" :label="`${one.name}（${one.divisionName}）`" />
        </el-select>
      </FormField>
      <FormField v-if="outlets.length" v-slot="{ id }" field="outletId" label="排放口" hint="同一排放口在办的线索会自动串在一起。">
        <el-select :id="id" v-model="model.outletId" clearable placeholder="不指明">
          <el-option v-for="one in outlets" :key="one.id" :value="one.id" :label="`${one.code} ${one.name}`" />
        </el-select>
      </FormField>
      <template v-if="!model.enterpriseId && !model.label">
        <FormField v-slot="{ id }" field="target" label="被反映对象" required><el-input :id="id" v-model="model.target" placeholder="单位、个人或地点" /></FormField>
        <FormField v-slot="{ id }" field="division" label="所在区县" required>
          <el-select :id="id" v-model="model.division" filterable placeholder="请选择">
            <el-option v-for="one in counties" :key="one.code" :value="one.code" :label="one.name" />
          </el-select>
        </FormField>
      </template>
      <FormField v-if="!model.label" v-slot="{ id }" field="place" label="地点" :required="!model.enterpriseId"
        :hint="model.enterpriseId ? '不填则取企业地址和排放口。' : undefined">
        <el-input :id="id" v-model="model.place" />
      </FormField>
      <FormField v-slot="{ id }" field="element" label="环境要素" required>
        <el-select :id="id" v-model="model.element" placeholder="请选择">
          <el-option v-for="one in sources.data.value?.elements ?? []" :key="one.code" :value="one.code" :label="one.name" />
        </el-select>
      </FormField>
      <FormField v-slot="{ id }" field="content" label="事项" required hint="何时、何地、什么情况。">
        <el-input :id="id" v-model="model.content" type="textarea" :rows="5" :maxlength="maxLengthOf('/api/clues', 'content')" show-word-limit />
      </FormField>
      <FormField v-if="!model.label" v-slot="{ id }" field="fileIds" label="附件"><FileUpload :id="id" v-model="model.files" /></FormField>
    </FormPage>
  </div>
</template>

<style scoped>
.two { display: grid; grid-template-columns: 1fr 1fr; gap: var(--gap-2); }
</style>

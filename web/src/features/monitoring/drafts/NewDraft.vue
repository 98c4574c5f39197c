<script setup lang="ts">
import { ref } from 'vue'
import { call, get, getAll } from '@/api/client'
import { usePage } from '@/frame/usePage'
import FormField from '@/ui/FormField.vue'
import FormPage from '@/ui/FormPage.vue'
import { useLoad } from '@/ui/useLoad'

/** A draft begins as a copy of a rule in force; what is not changed stays as it is. */
usePage()
const kinds = ['limits', 'validity', 'rulings', 'factors']
const rules = useLoad(async () => (await getAll('/api/rules')).filter(rule => kinds.includes(rule.kind)))
const model = ref({ base: '', text: '', reason: '' })
let draftId = ''

async function copyRule(digest: string) {
  const file = await get(`/api/rules/${digest}`)
  model.value.text = file.text
}
async function save() { draftId = (await call('POST', '/api/rule-drafts', { text: model.value.text, reason: model.value.reason })).id }
</script>

<template>
  <div class="card page">
    <h1 class="gap-below">起草规则</h1>
    <FormPage v-model="model" name="rule-draft" verb="保存草案" next="草案保存后可在历史数据上试算；由另一名法制人员施行前，不影响任何判定。" :save="save"
      @saved="$router.replace(`/rule-drafts/${draftId}`)" @cancel="$router.back()">
      <FormField v-slot="{ id }" field="base" label="以现行规则为底稿">
        <el-select :id="id" v-model="model.base" filterable placeholder="选择一份现行规则，复制其内容" @change="copyRule">
          <el-option v-for="rule in rules.data.value ?? []" :key="rule.digest" :value="rule.digest"
            :label="`${rule.document} ${rule.title}（${rule.inForceFrom} 起）`" />
        </el-select>
      </FormField>
      <FormField v-slot="{ id }" field="text" label="规则文件" required hint="修改数值；in_force_from 改为新规则的施行日期（晚于今天）；document、clause、trust、origin 如实填写来源。">
        <el-input :id="id" v-model="model.text" type="textarea" :rows="22" class="text" spellcheck="false" />
      </FormField>
      <FormField v-slot="{ id }" field="reason" label="修改理由" required>
        <el-input :id="id" v-model="model.reason" type="textarea" :rows="2" placeholder="例如：省地方标准自2027年起执行更严的颗粒物限值" />
      </FormField>
    </FormPage>
  </div>
</template>

<style scoped>
.page { max-width: 980px; }
.text :deep(textarea) { font-family: ui-monospace, monospace; font-size: 12px; line-height: 1.5; }
</style>

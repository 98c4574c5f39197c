<script setup lang="ts">
import { ref } from 'vue'
import { useRouter } from 'vue-router'
import { call } from '@/api/client'
import { useDivisions } from '@/frame/divisions'
import { useSession } from '@/frame/session'
import ActionDialog from '@/ui/ActionDialog.vue'
import CountyPicker from '@/ui/CountyPicker.vue'
import FormField from '@/ui/FormField.vue'
import ListPage from '@/ui/ListPage.vue'

const router = useRouter()
const session = useSession()
const open = ref(false)
// In a county's installation, that county is preselected.
const [home, second] = useDivisions().tree
const model = ref({ division: home && !second && !home.code.endsWith('00') ? home.code : null })
let rehearsalId = ''
const save = async () => { rehearsalId = (await call('POST', '/api/rehearsals', { division: model.value.division ?? '' })).id }
</script>

<template>
  <ListPage name="rehearsals" path="/api/rehearsals" :row-path="row => `/rehearsals/${row.id}`" :states="[]"
    :empty="{ title: '尚未演练过', detail: '一张虚构的 12345 工单变成案件，依次送到各岗位的待办，每人点一次。不占文号，不进统计。由安全管理员开始。' }">
    <template #actions><el-button v-if="session.may('managePeople')" type="primary" @click="open = true">开始演练</el-button></template>
  </ListPage>
  <ActionDialog v-model="model" v-model:open="open" title="开始演练" verb="开始" next="第一步送到执法负责人的待办。" :save="save"
    @done="router.push(`/rehearsals/${rehearsalId}`)">
    <FormField v-slot="{ id }" field="division" label="案发的区县" required hint="管得到这个区县的岗位都会轮到。">
      <CountyPicker :id="id" v-model="model.division" />
    </FormField>
  </ActionDialog>
</template>

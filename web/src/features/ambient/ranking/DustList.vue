<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/frame/session'
import RequestForm from '@/ui/RequestForm.vue'
import DivisionSelect from '@/ui/DivisionSelect.vue'
import FormField from '@/ui/FormField.vue'
import ListPage from '@/ui/ListPage.vue'

const session = useSession()
const dialog = ref({ open: false, division: '' })
</script>

<template>
  <ListPage name="dust-periods" path="/api/dust-periods" search-for="地区、依据" :row-path="row => `/dust-periods/${row.id}`"
    :empty="{ title: '暂无沙尘天气', detail: '登记经认定的沙尘天气后，这些天的颗粒物不计入排名和考核。上级登记的列在区县排名的说明里。' }">
    <template v-if="session.may('reviewData')" #actions="{ reload }">
      <el-button type="primary" @click="dialog = { open: true, division: '' }">登记沙尘天气</el-button>
      <RequestForm v-model:open="dialog.open" path="/api/dust-periods" title="登记沙尘天气" verb="登记并扣除" next="扣除PM10和PM2.5，优良天数不变；可以撤销。"
        :along="{ division: dialog.division }" @done="reload">
        <FormField v-slot="{ id }" field="division" label="影响范围" hint="不选为整个辖区。">
          <DivisionSelect :id="id" v-model="dialog.division" clearable />
        </FormField>
      </RequestForm>
    </template>
  </ListPage>
</template>

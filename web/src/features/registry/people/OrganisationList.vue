<script setup lang="ts">
import { ref } from 'vue'
import { useSession } from '@/frame/session'
import FormDrawer from '@/ui/FormDrawer.vue'
import ListPage from '@/ui/ListPage.vue'
import OrganisationEdit from './OrganisationEdit.vue'
import { kindWord } from './person'

const session = useSession()
const creating = ref(false)
const list = ref<{ reload: () => Promise<void> }>()

const states = Object.entries(kindWord).map(([key, word]) => ({ key, word }))

function onSaved() {
  creating.value = false
  void list.value?.reload()
}
</script>

<template>
  <ListPage ref="list" name="organisations" path="/api/organisations" :states="states" search-for="名称、简称"
    :looks="{ kind: { text: row => kindWord[row.kind] } }"
    :row-title="row => row.name" :empty="{ title: '暂无机构', detail: '由安全管理员登记局、分局、执法队伍和监测站；文书编号使用该机构的代字。' }">
    <template #actions><el-button v-if="session.may('managePeople')" type="primary" @click="creating = true">新增机构</el-button></template>
    <template #drawer="{ row, reload, close }">
      <OrganisationEdit :organisation="row" :editable="session.may('managePeople')" @saved="reload(); close()" @cancel="close()" />
    </template>
    <template #above>
      <FormDrawer v-slot="{ close }" v-model="creating" title="新增机构">
        <OrganisationEdit editable @saved="onSaved" @cancel="close" />
      </FormDrawer>
    </template>
  </ListPage>
</template>

<script setup lang="ts">
import { useSession } from '@/frame/session'
import ListPage from '@/ui/ListPage.vue'

const session = useSession()
</script>

<template>
  <ListPage name="alarm-conditions" path="/api/alarm-conditions" search-for="名称" :row-path="row => `/alarm-conditions/${row.id}`"
    :row-title="row => row.name" :shows="['name', 'enabled', 'raised', 'watched', 'ruleSay', 'scopeSay', 'lastStepAt', 'editedBy']"
    :empty="{ title: '暂无报警条件', detail: '除超标判定外，可将值班室需提前掌握的情况设为报警条件，例如小时值连续两小时高于限值的80%。' }">
    <template #actions>
      <el-button v-if="session.may('manageMonitors')" type="primary" @click="$router.push('/alarm-conditions/new')">设置报警条件</el-button>
    </template>
  </ListPage>
</template>

<script setup lang="ts" generic="Row">
import type { Column } from './columns'
import ListCell from './ListCell.vue'

/** A cell that may open its row: as a link `to` the row's page, or as a button that `opens` the drawer. */
defineProps<{ column: Column<Row>, row: Row, to?: string, opens?: () => unknown }>()
</script>

<template>
  <RouterLink v-if="to" :to="to" @click.stop><ListCell :column="column" :row="row" /></RouterLink>
  <button v-else-if="opens" type="button" class="as-link" @click.stop="opens()"><ListCell :column="column" :row="row" /></button>
  <ListCell v-else :column="column" :row="row" />
</template>

<style scoped>
.as-link { max-width: 100%; overflow: hidden; text-overflow: ellipsis; text-align: left; }
</style>
